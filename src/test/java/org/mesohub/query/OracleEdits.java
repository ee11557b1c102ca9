package org.mesohub.query;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Verdict;
import org.mesohub.quality.RulePeriod;
import org.mesohub.quality.Target;
import org.mesohub.segment.RowKey;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;
import org.mesohub.station.Renames;

/** What the edits of a world do to single keys and cells, as of a commit. */
final class OracleEdits {
  private final List<Edit> edits;
  private final Renames renames;

  /** The cells of a row after a review, and what is said of each. */
  record Reviewed(OracleRow row, Map<Column, String> failed, Set<Column> adjusted) {}

  OracleEdits(World world, long asOf) {
    this.edits = world.edits.stream().filter(edit -> edit.stamp().commit() <= asOf).toList();
    this.renames = new Renames(edits);
  }

  List<StationKey> idsOf(StationKey id) {
    return renames.idsOf(id);
  }

  List<StationKey> idsAt(RowKey stored) {
    return renames.idsAt(stored.station(), stored.timeMicros());
  }

  RowKey current(RowKey stored) {
    return new RowKey(renames.current(stored.station(), stored.timeMicros()), stored.timeMicros());
  }

  private boolean covers(Edit rule, StationKey storedId, long time) {
    return renames.scope(rule) == null
        || renames.scope(rule).covers(renames.provenance(storedId, time));
  }

  /** A day's amount that ends at the start of a rule's first date belongs to the date before. */
  private static boolean isInPeriod(Edit rule, Column column, long time) {
    return column.intervalSeconds() < 86_400
        ? rule.period().contains(time)
        : RulePeriod.covers(rule.period(), rule.change() instanceof Change.Adjust, column, time);
  }

  /** Whether a query removes a stored cell because it is flagged as bad. */
  boolean removes(Query query, RowKey stored, Column column) {
    Change.Grade grade = null;
    for (Edit edit : edits) {
      if (edit.change() instanceof Change.Flag flag
          && renames.related(stored.station()).contains(edit.station())
          && isInPeriod(edit, column, stored.timeMicros())
          && Target.of(flag).covers(column)
          && covers(edit, stored.station(), stored.timeMicros())) {
        grade = flag.grade();
      }
    }
    return grade == Change.Grade.BAD
        && query.rules() != RuleMode.RAW
        && (query.quality() == Quality.REMOVE || query.rules() == RuleMode.WITHOUT_BAD);
  }

  /**
   * @param storedId the id under which the row's cell of a column was put
   */
  Reviewed review(OracleRow row, Query query, Function<Column, StationKey> storedId) {
    long time = row.key().timeMicros();
    Set<StationKey> related = renames.related(row.key().station());
    List<Edit> rules =
        edits.stream()
            .filter(edit -> query.rules() != RuleMode.RAW && !query.history())
            .filter(
                edit -> related.contains(edit.station()) && edit.change() instanceof Change.Rule)
            .toList();
    var result =
        new Reviewed(
            new OracleRow(row.key(), new TreeMap<>(row.cells()), row.flags(), row.origin()),
            new HashMap<>(),
            new HashSet<>());
    if (!rules.isEmpty() || query.quality() != Quality.KEEP) {
      row.cells()
          .forEach(
              (column, cell) -> {
                if (column.kind() != ValueKind.TEXT && !cell.equals(Cell.MISSING)) {
                  review(
                      column,
                      rules.stream()
                          .filter(rule -> isInPeriod(rule, column, time))
                          .filter(rule -> covers(rule, storedId.apply(column), time))
                          .map(Edit::change)
                          .toList(),
                      query,
                      result);
                }
              });
    }
    return result;
  }

  private static void review(Column column, List<Change> rules, Query query, Reviewed result) {
    Object cell = result.row.cells().get(column);
    Change.Grade grade = null;
    for (Change change : rules) {
      if (change instanceof Change.Rule rule && Target.parse(rule.variable()).covers(column)) {
        if (rule instanceof Change.Adjust adjust) {
          cell = adjusted(cell, column.unit(), adjust);
          result.adjusted.add(column);
        } else {
          grade = ((Change.Flag) rule).grade();
        }
      }
    }
    List<String> failed = new ArrayList<>();
    double value = cell instanceof Decimal decimal ? decimal.toDouble() : (Float) cell;
    if (grade != Change.Grade.GOOD && query.quality() != Quality.KEEP) {
      if (VariableDictionary.range(column).filter(range -> !range.contains(value)).isPresent()) {
        failed.add("range");
      }
      if (result.row.cells().get(VariableDictionary.flags(column)) instanceof String flag
          && flag.startsWith("'")
          && Verdict.of(flag.substring(1), Verdict.isSynoptic(result.row.key().station().network()))
              == Verdict.FAILED) {
        failed.add("source");
      }
    }
    boolean removed =
        (query.quality() == Quality.REMOVE && (!failed.isEmpty() || grade == Change.Grade.BAD))
            || (query.rules() == RuleMode.WITHOUT_BAD && grade == Change.Grade.BAD);
    if (grade != null && grade != Change.Grade.GOOD) {
      failed.add(grade.toString());
    }
    if (!failed.isEmpty()) {
      result.failed.put(column, String.join(",", failed));
    }
    result.row.cells().put(column, removed ? Cell.MISSING : cell);
  }

  /** Offsets are in degrees Celsius, and gains are of temperatures. */
  private static Object adjusted(Object cell, String unit, Change.Adjust rule) {
    boolean rotates = rule.operation() == Change.Operation.ROTATE;
    BigDecimal gain = BigDecimal.ONE;
    BigDecimal offset = rule.amount().multiply(new BigDecimal(unit.equals("[degF]") ? "1.8" : "1"));
    if (rule.operation() == Change.Operation.GAIN) {
      gain = rule.amount();
      offset =
          new BigDecimal(Map.of("K", "273.15", "[degF]", "32").getOrDefault(unit, "0"))
              .multiply(BigDecimal.ONE.subtract(gain));
    }
    if (cell instanceof Float value) {
      return (float) (value * gain.doubleValue() + offset.doubleValue());
    }
    var before = new BigDecimal(cell.toString());
    var circle = new BigDecimal(360);
    if (rotates && (before.signum() < 0 || before.compareTo(circle) > 0)) {
      return cell;
    }
    BigDecimal after = before.multiply(gain).add(offset);
    after = (rotates ? after.add(circle).remainder(circle) : after).stripTrailingZeros();
    after = after.setScale(Math.max(before.scale(), after.scale()));
    return new Decimal(after.unscaledValue().longValueExact(), after.scale());
  }
}
