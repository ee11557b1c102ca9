package org.mesohub.cli.station;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Operation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code adjust} command. */
@Command(
    name = "adjust",
    description =
        "Correct the values of a period, including those that are put later or again. Stored values"
            + " do not change, and --raw reads them.")
public final class AdjustCommand extends RuleCommand {
  private static final String OPERATIONS = "--offset --gain --rotate";
  private static final Pattern AMOUNT =
      Pattern.compile("([-+]?(?:[0-9]+(?:\\.[0-9]*)?|\\.[0-9]+))\\s*([^0-9.,\\s].*|)");

  @Option(
      names = "--offset",
      paramLabel = "AMOUNT",
      description = "Add this, with its unit: '-1.2 Cel' for a sensor that reads 1.2 K high.")
  @Nullable String offset;

  @Option(
      names = "--gain",
      paramLabel = "FACTOR",
      description = "Multiply by this; temperatures in degrees Celsius.")
  @Nullable String gain;

  @Option(names = "--rotate", paramLabel = "DEGREES", description = "Turn directions clockwise.")
  @Nullable String rotate;

  @Option(
      names = "--end",
      paramLabel = "ID",
      description = "End this adjustment of the station now, or at --to; --list shows the ids.")
  @Nullable String end;

  public AdjustCommand(Console console) {
    super(console, "adjust", OPERATIONS);
  }

  @Override
  public Integer call() {
    if (end != null) {
      refuse(
          "--end only ends an adjustment",
          OPERATIONS + " --list --withdraw --withdrawn --as-of --format --from --var --reason");
      StationKey key = station.one();
      times.resolveAsLocal(console, options.connection, key);
      try (EditRun run = options.connect(console, times.zone())) {
        run.endRule(key, end, times.endOrNow());
      }
      return ExitCode.OK;
    }
    if (list) {
      refuse("--list changes nothing", OPERATIONS);
    }
    return super.call();
  }

  @Override
  Function<String, Change.Rule> rule() {
    if (Stream.of(offset, gain, rotate).filter(Objects::nonNull).count() != 1) {
      throw CliException.usage(
          "give one of --offset, --gain and --rotate; several commands apply in their order");
    }
    return offset != null
        ? rule(Operation.OFFSET, offset, "a number and its unit, such as '-1.2 Cel'")
        : gain != null
            ? rule(Operation.GAIN, gain, "a factor, such as 1.05")
            : rule(
                Operation.ROTATE,
                Objects.requireNonNull(rotate).replaceFirst(" ?(°|deg)$", ""),
                "degrees, such as 15 or -10");
  }

  private static Function<String, Change.Rule> rule(
      Operation operation, String text, String expected) {
    Matcher parts = AMOUNT.matcher(text.strip().replace('\u2212', '-'));
    if (!parts.matches() || (operation != Operation.OFFSET && !parts.group(2).isEmpty())) {
      throw CliException.usage("--%s '%s': expected %s".formatted(operation, text, expected));
    }
    var amount = new BigDecimal(parts.group(1));
    String unit = parts.group(2);
    return variable -> new Change.Adjust(variable, operation, amount, unit);
  }

  @Override
  boolean isListed(Change.Rule rule) {
    return true;
  }
}
