package org.mesohub.cli.station;

import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.weather.statistics.time.Bound;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code estimate} command. */
@Command(
    name = "estimate",
    description =
        "Give a value that is missing, bad or wrong. Results mark what rests on it as estimated."
            + " Stored values do not change, and --raw reads them.")
public final class EstimateCommand extends RuleCommand {
  private static final String VALUES = "--at --value --table";
  private static final Pattern YEAR_OR_MONTH = Pattern.compile("[0-9]{4}(-[0-9]{2})?");

  @Option(
      names = "--at",
      paramLabel = "TIME",
      description =
          "The time of the value's row, or a date for the day's total, extreme or mean; in --zone"
              + " unless it has an offset.")
  @Nullable String at;

  @Option(names = "--value", paramLabel = "AMOUNT", description = "With its unit, as in 12mm.")
  @Nullable String value;

  @Option(
      names = "--table",
      paramLabel = "FILE",
      description =
          "A CSV file of estimates, with the columns time and value, and optionally station,"
              + " variable, unit and reason. The options fill in what it lacks.")
  @Nullable Path table;

  public EstimateCommand(Console console) {
    super(console, "estimate", VALUES);
  }

  @Override
  public Integer call() {
    if (list) {
      refuse("--list changes nothing", VALUES);
    }
    return super.call();
  }

  @Override
  Change.Rule rule(String variable, TimeRange period) {
    return estimate(variable, "--value", Objects.requireNonNull(value));
  }

  private static Change.Estimate estimate(String variable, String name, String text) {
    Amount amount = Amount.parse(name, text, true, "a number and its unit, such as 12.5mm");
    return new Change.Estimate(variable, amount.number(), amount.unit());
  }

  @Override
  void add() {
    refuse("an estimate is of one value, whose time or day --at names", "--from --to");
    if (table == null ? at == null || value == null : at != null || value != null) {
      throw CliException.usage("give --at and --value, or else --table");
    }
    if (variables.size() > 1) {
      throw CliException.usage("--var: an estimate is of one variable; use --table for several");
    }
    List<EstimateTable.Line> lines =
        table == null
            ? List.of(
                new EstimateTable.Line(
                    "", "", "", Objects.requireNonNull(at), Objects.requireNonNull(value), ""))
            : EstimateTable.read(table);
    var edits = new ArrayList<Edit>();
    var zones = new HashSet<ZoneId>();
    for (EstimateTable.Line line : lines) {
      try {
        edits.add(edit(line));
      } catch (CliException e) {
        throw new CliException(e.exitCode(), line.place() + e.getMessage());
      }
      zones.add(times.zone());
    }
    try (EditRun run =
        options.connect(console, zones.size() == 1 ? times.zone() : ZoneOffset.UTC)) {
      run.commit(edits, "mesohub estimate --withdraw", edit -> {});
    }
  }

  private Edit edit(EstimateTable.Line line) {
    StationKey key = line.station().isEmpty() ? station.one() : station.key(line.station());
    String variable =
        line.variable().isEmpty() && !variables.isEmpty() ? variables.get(0) : line.variable();
    String reason = line.reason().isEmpty() ? options.reason : line.reason();
    if (variable.isEmpty()) {
      throw CliException.usage("no variable given; name one, as in --var precipitation");
    }
    if (reason.isBlank()) {
      throw CliException.usage("no reason given; add --reason TEXT");
    }
    if (YEAR_OR_MONTH.matcher(line.time()).matches() || line.time().isBlank()) {
      throw CliException.usage(
          "time '%s': expected a date or a time, such as 2025-06-05".formatted(line.time()));
    }
    Change.Rule rule = estimate(variable, table == null ? "--value" : "value", line.value());
    // The period's own message would name --from.
    var unused =
        TimeArgument.bound(
            table == null ? "--at" : "time", line.time(), SelectionOptions.nowMicros());
    times.from = line.time();
    times.resolveAsLocal(console, options.connection, key);
    TimeRange period = times.period();
    if (Set.of(Bound.Kind.DATE, Bound.Kind.RELATIVE_DATE)
        .contains(PeriodOptions.kind(line.time()))) {
      ZoneId zone = times.zone();
      Instant end =
          Assignment.date(period.fromMicros(), zone).plusDays(1).atStartOfDay(zone).toInstant();
      period = new TimeRange(period.fromMicros(), ChronoUnit.MICROS.between(Instant.EPOCH, end));
      rule = rule.inDaysOf(zoneId(zone));
    }
    return new Edit(key, period, rule, reason).marked(options.isPublic);
  }

  @Override
  boolean isListed(Change.Rule rule) {
    return true;
  }
}
