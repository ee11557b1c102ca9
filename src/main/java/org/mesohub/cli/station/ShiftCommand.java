package org.mesohub.cli.station;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Shift;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code shift} command. */
@Command(
    name = "shift",
    description =
        "Move the rows of a period whose clock was wrong, with their flags, adjustments and"
            + " estimates. The period has the times that the rows have now.")
public final class ShiftCommand extends ReviewCommand {
  @Option(
      names = "--by",
      paramLabel = "DURATION",
      description = "-1h for a clock that was an hour ahead, +90min for one that was behind.")
  @Nullable String by;

  public ShiftCommand(Console console) {
    super(console, "note", "--by");
  }

  @Override
  public Integer call() {
    if (list) {
      refuse("--list changes nothing", "--by");
    }
    return super.call();
  }

  @Override
  void add() {
    StationKey key = station.one();
    long seconds = seconds();
    if (!times.isDated()) {
      throw CliException.usage("no period given; add --from, --to or both");
    }
    times.resolveAsLocal(console, options.connection, key);
    try (EditRun run = options.connect(console, times.zone())) {
      run.commit(
          List.of(run.edit(key, times.period(), Shift.note(seconds))),
          "mesohub shift --withdraw",
          edit -> {});
    }
  }

  private long seconds() {
    if (by == null) {
      throw CliException.usage("no amount given; add --by, as in --by -1h");
    }
    String text = by.strip().replace('−', '-');
    long size = TimeExpression.seconds(text.replaceFirst("^[-+]", "")).orElse(0);
    if (size == 0 || size > Shift.SECONDS_MAX) {
      throw CliException.usage(
          "--by '%s': expected a number with one unit, such as -1h, +90min or 365d".formatted(by));
    }
    return text.startsWith("-") ? -size : size;
  }

  @Override
  boolean isListed(Edit edit) {
    return Shift.of(edit).isPresent();
  }
}
