package org.mesohub.storage.scan.oracle;

import static org.mesohub.storage.scan.oracle.Span.DAY;
import static org.mesohub.storage.scan.oracle.Span.HOUR;
import static org.mesohub.storage.scan.oracle.Span.MINUTE;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.mesohub.storage.scan.oracle.Request.Quality;
import org.mesohub.storage.scan.oracle.Request.Rules;

/**
 * A row after its flags, adjustments and checks.
 *
 * @param failed by column, the checks that its value has failed
 */
record Review(Row row, Map<Channel, String> failed, Set<Channel> adjusted) {
  private static final Set<String> POSITION = Set.of("latitude", "longitude", "surface_altitude");
  private static final BigDecimal CIRCLE = new BigDecimal(360);

  /**
   * @param rules those that were made for the station under which a column's cell was put
   */
  static Review of(Row row, Request request, Function<Channel, List<Edit>> rules) {
    var review = new Review(row.with(new HashMap<>(row.cells())), new HashMap<>(), new HashSet<>());
    boolean hasRules = request.rules() != Rules.RAW && !request.history();
    row.cells()
        .forEach((column, cell) -> {
          if (!column.isText() && !cell.equals(Channel.MISSING)) {
            review.apply(column, hasRules ? rules.apply(column) : List.of(), request);
          }
        });
    return review;
  }

  static boolean isMeasured(Channel column) {
    return !column.isText() && !POSITION.contains(column.variable());
  }

  /** The grade of the last flag that covers a value; empty if none does. */
  static String grade(List<Edit> rules, Channel column, long time) {
    String grade = "";
    for (Edit rule : rules) {
      if (rule.change() instanceof Edit.Flag flag && covers(rule, column, time)) {
        grade = flag.grade();
      }
    }
    return grade;
  }

  private void apply(Channel column, List<Edit> rules, Request request) {
    long time = row.key().time();
    Object cell = row.cells().get(column);
    for (Edit rule : rules) {
      if (rule.change() instanceof Edit.Adjust adjust && covers(rule, column, time)) {
        cell = adjust(cell, column.unit(), adjust);
        adjusted.add(column);
      }
    }
    String grade = grade(rules, column, time);
    List<String> checks = new ArrayList<>();
    if (!grade.equals("good") && request.quality() != Quality.KEEP) {
      double value = cell instanceof Digits digits ? digits.value().doubleValue() : (Float) cell;
      if (!Dictionary.isPossible(column, value)) {
        checks.add("range");
      }
      if (row.cells().get(column.flags()) instanceof String flag && isObjection(flag)) {
        checks.add("source");
      }
    }
    boolean isRemoved =
        (request.quality() == Quality.REMOVE && !checks.isEmpty())
            || (request.removesBad() && grade.equals("bad"));
    if (grade.equals("suspect") || grade.equals("bad")) {
      checks.add(grade);
    }
    if (!checks.isEmpty()) {
      failed.put(column, String.join(",", checks));
    }
    row.cells().put(column, isRemoved ? Channel.MISSING : cell);
  }

  /** A stated failure, or a letter by which MADIS rejects a value. Words are not modelled. */
  private static boolean isObjection(String flagCell) {
    return flagCell.matches("'(failed:.*|[XQkB])");
  }

  private static boolean covers(Edit rule, Channel column, long time) {
    String target = ((Edit.Rule) rule.change()).target();
    boolean isTarget =
        target.equals("all")
            ? !POSITION.contains(column.variable())
            : target.equals(column.variable())
                || target.equals(column.variable() + "@" + column.level());
    if (!isTarget || column.isText()) {
      return false;
    }
    return (column.seconds() < 86_400 ? rule.period() : dailyStamps(rule)).contains(time);
  }

  /** The times of the daily amounts that a flag covers. An amount is stamped at its day's end. */
  private static Span dailyStamps(Edit rule) {
    if (rule.change() instanceof Edit.Adjust) {
      throw new UnsupportedOperationException("adjustments of daily amounts are not modelled");
    }
    long from = rule.period().from();
    long to = rule.period().to();
    if (to - from < 23 * HOUR) {
      return rule.period();
    }
    if (from % DAY == 0 && to % DAY == 0) {
      // Dates: the first zone to end one is 13 hours ahead, and stamps it 23:59.
      long firstEnd = 11 * HOUR - MINUTE;
      return new Span(from + firstEnd, to + firstEnd);
    }
    long quarter = 15 * MINUTE;
    if (to % MINUTE != 0 || (to + MINUTE) % quarter == 0) {
      return rule.period(); // its end is the time of a row
    }
    // Times of day: every day that overlaps the period. The last one may have only 23 hours.
    return new Span(from % quarter == 0 ? from + 1 : from, to + 23 * HOUR - MINUTE);
  }

  private static Object adjust(Object cell, String unit, Edit.Adjust rule) {
    BigDecimal gain = BigDecimal.ONE;
    BigDecimal offset = rule.amount().multiply(new BigDecimal(unit.equals("[degF]") ? "1.8" : "1"));
    if (rule.operation() == Edit.Operation.GAIN) {
      gain = rule.amount();
      offset =
          new BigDecimal(Map.of("K", "273.15", "[degF]", "32").getOrDefault(unit, "0"))
              .multiply(BigDecimal.ONE.subtract(gain));
    }
    if (cell instanceof Float value) {
      return (float) (value * gain.doubleValue() + offset.doubleValue());
    }
    BigDecimal before = ((Digits) cell).value();
    boolean rotates = rule.operation() == Edit.Operation.ROTATE;
    if (rotates && (before.signum() < 0 || before.compareTo(CIRCLE) > 0)) {
      return cell;
    }
    BigDecimal after = before.multiply(gain).add(offset);
    after = (rotates ? after.add(CIRCLE).remainder(CIRCLE) : after).stripTrailingZeros();
    return new Digits(after.setScale(Math.max(before.scale(), after.scale())));
  }
}
