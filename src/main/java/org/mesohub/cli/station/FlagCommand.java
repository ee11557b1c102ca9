package org.mesohub.cli.station;

import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code flag} command. */
@Command(
    name = "flag",
    description =
        "Flag the values of a period, including those that are put later or again. Stored values"
            + " do not change.")
public final class FlagCommand extends RuleCommand {
  @Option(
      names = "--as",
      paramLabel = "GRADE",
      description =
          "bad: left out of all statistics, and failed for --qc; suspect: only marked by --qc mark;"
              + " good: passes whatever the automatic checks say.")
  Change.@Nullable Grade grade;

  @Option(
      names = "--end",
      description =
          "End the station's open-ended flags now, or at --to; --var and --as filter them.")
  boolean end;

  public FlagCommand(Console console) {
    super(console, "flag", "--as");
  }

  @Override
  public Integer call() {
    if (!end) {
      return super.call();
    }
    refuse("--end only ends flags", "--list --withdraw --withdrawn --as-of --format --from");
    StationKey key = station.one();
    times.resolveAsLocal(console, options.connection, key);
    long time = times.endOrNow();
    try (EditRun run = options.connect(console, times.zone())) {
      run.end(
          run.list(key, "flag", "rename"),
          edit ->
              !EditText.hasEnd(edit.period())
                  && edit.change() instanceof Change.Flag flag
                  && isListed(flag)
                  && hasVariable(flag),
          time);
    }
    return ExitCode.OK;
  }

  @Override
  Change.Rule rule(String variable, TimeRange period) {
    Change.Grade given = grade;
    if (given == null) {
      throw CliException.usage("no grade given; add --as bad, suspect or good");
    }
    return new Change.Flag(variable, given);
  }

  @Override
  boolean isListed(Change.Rule rule) {
    return grade == null || ((Change.Flag) rule).grade() == grade;
  }
}
