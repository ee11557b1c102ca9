package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.mesohub.node.ClientPrograms;

/** Opens workbooks in a real LibreOffice Calc. */
final class LibreOffice {
  /** Commas, UTF-8, US English, all text in quotes, cells as they are shown, every sheet. */
  private static final String CSV =
      "csv:Text - txt - csv (StarCalc):44,34,76,1,,1033,true,true,true,false,false,-1";

  private LibreOffice() {}

  /**
   * The lines of each sheet as CSV, by {@code FILE-SHEET} without the file's extension. Text is in
   * quotes, and numbers and dates are not. Starting takes seconds, so pass all workbooks at once.
   * Skips the test if there is no LibreOffice.
   *
   * @param folder for the profile and the converted files
   */
  static Map<String, List<String>> sheets(Path folder, Path... workbooks) throws IOException {
    Optional<Path> program = ClientPrograms.onPath("localc");
    assumeTrue(program.isPresent(), "no LibreOffice: install Debian's libreoffice-calc");
    Path converted = Files.createTempDirectory(folder, "sheets");
    var command =
        new ArrayList<>(
            List.of(
                program.orElseThrow().toString(),
                "-env:UserInstallation=" + folder.resolve("libreoffice").toUri(),
                "--headless",
                "--convert-to",
                CSV,
                "--outdir",
                converted.toString()));
    Stream.of(workbooks).forEach(file -> command.add(file.toAbsolutePath().toString()));
    String output = ClientPrograms.run(folder, command.toArray(String[]::new));
    // It exits with 0 even if it cannot read a file.
    assertThat(output).doesNotContain("Error");

    var sheets = new TreeMap<String, List<String>>();
    try (Stream<Path> files = Files.list(converted)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString().replaceFirst("\\.csv$", "");
        sheets.put(name, Files.readAllLines(file));
      }
    }
    return sheets;
  }
}
