package org.mesohub.cli.station;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Operation;
import org.mesohub.observation.station.Drift;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code adjust} command. */
@Command(
    name = "adjust",
    description =
        "Correct the values of a period, including those that are put later or again. Stored values"
            + " do not change, and --raw reads them.")
public final class AdjustCommand extends RuleCommand {
  private static final String OPERATIONS = "--offset --offset-end --gain --gain-end --rotate";
  private static final String OFFSET = "a number and its unit, such as '-1.2 Cel'";
  private static final String GAIN = "a factor, such as 1.05";

  @Option(
      names = "--offset",
      paramLabel = "AMOUNT",
      description = "Add this, with its unit: '-1.2 Cel' for a sensor that reads 1.2 K high.")
  @Nullable String offset;

  @Option(
      names = "--offset-end",
      paramLabel = "AMOUNT",
      description = "For a drift: the offset at --to. It changes linearly from --offset at --from.")
  @Nullable String offsetEnd;

  @Option(
      names = "--gain",
      paramLabel = "FACTOR",
      description = "Multiply by this; temperatures in degrees Celsius.")
  @Nullable String gain;

  @Option(
      names = "--gain-end",
      paramLabel = "FACTOR",
      description = "For a drift: the gain at --to.")
  @Nullable String gainEnd;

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
  Change.Rule rule(String variable, TimeRange period) {
    if ((offsetEnd != null && offset == null) || (gainEnd != null && gain == null)) {
      throw CliException.usage(
          "a drift also needs its amount at --from; give --offset with --offset-end, or --gain with --gain-end");
    }
    Change.Adjust start = constant(variable);
    if (offsetEnd == null && gainEnd == null) {
      return start;
    }
    if (!EditText.hasStart(period) || !EditText.hasEnd(period)) {
      throw CliException.usage("a drift needs a start and an end; give --from and --to");
    }
    Amount last =
        offsetEnd != null
            ? Amount.parse("--offset-end", offsetEnd, true, OFFSET)
            : Amount.parse("--gain-end", Objects.requireNonNull(gainEnd), false, GAIN);
    // Zero is the same in every unit.
    String unit = start.amount().signum() == 0 ? last.unit() : start.unit();
    if (last.number().signum() != 0 && !code(last.unit()).equals(code(unit))) {
      throw CliException.usage(
          "--offset and --offset-end have different units; write both in the same one");
    }
    return start.as(start.operation(), unit).drifting(new Drift(last.number(), period));
  }

  private static String code(String unit) {
    return Units.code(unit).orElse(unit);
  }

  private Change.Adjust constant(String variable) {
    if (Stream.of(offset, gain, rotate).filter(Objects::nonNull).count() != 1) {
      throw CliException.usage(
          "give one of --offset, --gain and --rotate; several commands apply in their order");
    }
    if (offset != null) {
      Amount amount = Amount.parse("--offset", offset, true, OFFSET);
      return new Change.Adjust(variable, Operation.OFFSET, amount.number(), amount.unit());
    }
    Amount amount =
        gain != null
            ? Amount.parse("--gain", gain, false, GAIN)
            : Amount.parse(
                "--rotate",
                Objects.requireNonNull(rotate).replaceFirst(" ?(°|deg)$", ""),
                false,
                "degrees, such as 15 or -10");
    return new Change.Adjust(
        variable, gain != null ? Operation.GAIN : Operation.ROTATE, amount.number(), "");
  }

  @Override
  boolean isListed(Change.Rule rule) {
    return true;
  }
}
