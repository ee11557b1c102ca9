package org.mesohub.cli.station;

import java.time.LocalDate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.RangeCodec;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.option.PeerOutcomeText;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.InapplicableRuleException;
import org.mesohub.observation.rules.RulePeriod;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.weather.statistics.StationZones;

/** Counts the stored values that a rule covers, and finds one that an adjustment changes. */
final class CoveredValues {
  private final Edit edit;
  private final Target target;
  private final Rules rules;
  private final EditText text;
  private final Set<String> variables = new LinkedHashSet<>();
  private final CoveredDates dates;
  private final @Nullable ChangedDays days;
  private long count;
  private String example = "";

  /**
   * @param days null for a rule of rows
   */
  private CoveredValues(Edit edit, EditText text, @Nullable ChangedDays days) {
    this.days = days;
    this.edit = edit;
    this.target = Target.of((Change.Rule) edit.change());
    this.rules = Rules.of(new Ledger(List.of(edit)));
    this.text = text;
    this.dates = new CoveredDates(edit, text.zone());
  }

  /** A read that fails is only reported, because the rule may be committed. */
  static void report(EditRun run, Edit edit) {
    // The rows of a daily table's dates may lie outside the period.
    TimeRange read =
        new TimeRange(
                edit.period().fromMicros() - Assignment.REACH,
                edit.period().toMicros() + Assignment.REACH)
            .intersect(TimeRange.ALL);
    var request = QueryRequest.newBuilder().setRaw(true).setUnits("source");
    RangeCodec.write(read, request.getSelectionBuilder())
        .addStations(StationArguments.selector(edit.station()));
    try (var result = QueryResultReader.query(run.client(), request.build())) {
      ChangedDays days =
          ((Change.Rule) edit.change()).isOfDays()
              ? new ChangedDays(
                  KnownStation.one(run.client(), edit.station())
                      .zoneOf(StationZones.OWN, edit.period()))
              : null;
      var covered = new CoveredValues(edit, run.text(), days);
      for (AnswerBatch batch = result.next(); batch != null; batch = result.next()) {
        covered.add(batch.rows());
      }
      run.report(covered.summary(PeerOutcomeText.isIncomplete(result.peers())));
      if (days == null) {
        covered.dates.report(run);
      } else if (!days.isEmpty()) {
        run.report("  changes " + days);
      }
      if (covered.multipliesTemperature(result.columns())) {
        run.report("  a gain multiplies temperatures in degrees Celsius, whatever their unit");
      }
    } catch (CallException | CliException | InapplicableRuleException e) {
      run.console().message("the values that it covers cannot be counted: " + e.getMessage());
    }
  }

  private void add(ObservationBatch batch) {
    ColumnVector tableDates = Assignment.tableDates(batch);
    for (ColumnVector cells : batch.columns()) {
      if (!target.covers(cells.column())) {
        continue;
      }
      if (days == null) {
        dates.add(batch, cells);
      }
      long before = count;
      for (int row = 0; row < batch.rows(); row++) {
        long time = batch.timeMicros()[row];
        LocalDate date = cells.isPresent(row) ? Assignment.tableDate(tableDates, row) : null;
        if (cells.isPresent(row) && RulePeriod.covers(edit, cells.column(), time, date)) {
          count++;
          if (days != null) {
            days.add(cells.column(), time, date);
          }
        }
      }
      if (count > before) {
        variables.add(cells.column().variable());
        if (example.isEmpty() && edit.change() instanceof Change.Adjust) {
          example = example(batch, cells);
        }
      }
    }
  }

  private String example(ObservationBatch batch, ColumnVector cells) {
    List<Column> context =
        Rules.anyContext(
            List.of(cells.column()), batch.columns().stream().map(ColumnVector::column).toList());
    ColumnVector adjusted =
        rules
            .cover(batch.rows(), row -> edit.station(), row -> batch.timeMicros()[row])
            .withContext(context, speed -> batch.columns().get(batch.indexOf(speed).orElseThrow()))
            .adjust(cells);
    for (int row = 0; row < batch.rows(); row++) {
      if (cells.isPresent(row)
          && adjusted.isPresent(row)
          && !value(cells, row).equals(value(adjusted, row))) {
        return "; at %s, %s becomes %s %s"
            .formatted(
                text.time(batch.timeMicros()[row]),
                value(cells, row),
                value(adjusted, row),
                cells.column().unit())
            .stripTrailing();
      }
    }
    return "";
  }

  private static String value(ColumnVector cells, int row) {
    return cells instanceof ColumnVector.Decimals decimals
        ? new Decimal(decimals.unscaled()[row], decimals.states()[row]).toString()
        : Float.toString(((ColumnVector.Floats) cells).values()[row]);
  }

  private String summary(boolean isIncomplete) {
    boolean isPlain = variables.isEmpty() || variables.equals(Set.of(target.variable()));
    return "  covers %s%s%s%s"
        .formatted(
            isIncomplete ? "at least " : "",
            Numbers.count(count, "stored value"),
            isPlain ? "" : " of " + String.join(", ", variables),
            example);
  }

  private boolean multipliesTemperature(List<Column> columns) {
    return edit.change() instanceof Change.Adjust adjust
        && adjust.operation() == Change.Operation.GAIN
        && Stream.concat(
                columns.stream().filter(target::covers).map(Column::unit),
                VariableDictionary.variable(target.variable()).map(Variable::unit).stream())
            .anyMatch(unit -> Units.convertible(unit, "Cel"));
  }
}
