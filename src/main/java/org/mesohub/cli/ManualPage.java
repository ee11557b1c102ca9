package org.mesohub.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.Deflater;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;
import org.mesohub.Internal;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Writes {@code mesohub.1.gz}, made of the commands' help, and Debian's {@code changelog.gz}; run
 * by release builds. Arguments: the folder to write to, the version, and the project's changelog.
 */
@Internal
public final class ManualPage {
  private ManualPage() {}

  public static void main(String[] args) throws IOException {
    Path folder = Path.of(args[0]);
    compress(page(args[1]), folder.resolve("mesohub.1.gz"));
    compress(Files.readString(Path.of(args[2])), folder.resolve("changelog.gz"));
  }

  static String page(String version) {
    CommandLine root = Cli.commandLine("", Console.system());
    var page = new StringBuilder();
    page.append(".TH MESOHUB 1 \"\" \"Mesohub ").append(version).append("\" \"User Commands\"\n");
    page.append(".SH NAME\nmesohub \\- store and query surface weather observations\n");
    page.append(".SH DESCRIPTION\n");
    appendText(root.getUsageMessage(CommandLine.Help.Ansi.OFF) + "\n" + commandList(), page);
    page.append(".SH COMMANDS\n");
    commandHelp()
        .forEach((name, help) -> {
          page.append(".SS ").append(name).append('\n');
          appendText(help, page);
        });
    page.append(".SH SEE ALSO\nThe manual is in /usr/share/doc/mesohub; begin with README.md.\n");
    return page.toString();
  }

  /** All commands by task, and the exit codes. */
  public static String commandList() {
    return Help.allCommands();
  }

  /** The help of each visible command by its full name, whatever the width of the terminal. */
  public static Map<String, String> commandHelp() {
    Map<String, String> helps = new LinkedHashMap<>();
    addCommands(Cli.commandLine("", Console.system()).setUsageHelpAutoWidth(false), helps);
    return helps;
  }

  private static void addCommands(CommandLine parent, Map<String, String> helps) {
    for (CommandLine command : parent.getSubcommands().values()) {
      CommandSpec spec = command.getCommandSpec();
      if (!spec.usageMessage().hidden()) {
        helps.put(spec.qualifiedName(), command.getUsageMessage(CommandLine.Help.Ansi.OFF));
        addCommands(command, helps);
      }
    }
  }

  private static void appendText(String text, StringBuilder page) {
    page.append(".nf\n");
    text.lines()
        .map(line -> line.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq"))
        .forEach(line -> page.append("\\&").append(line).append('\n'));
    page.append(".fi\n");
  }

  /** As {@code gzip -9n}, which Debian requires. */
  private static void compress(String text, Path file) throws IOException {
    var parameters = new GzipParameters();
    parameters.setCompressionLevel(Deflater.BEST_COMPRESSION);
    try (var out = new GzipCompressorOutputStream(Files.newOutputStream(file), parameters)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
  }
}
