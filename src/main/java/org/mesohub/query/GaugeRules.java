package org.mesohub.query;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.quality.Rules;
import org.mesohub.quality.Target;
import org.mesohub.query.result.Hits;
import org.mesohub.station.Change;
import org.mesohub.station.Change.Grade;
import org.mesohub.station.Edit;

/**
 * The flags and gains of one kind of precipitation report over time. A report includes rain from
 * before its row, so a total needs the periods of the rules, even of those that cover no row. They
 * travel in {@link #COLUMN}, and thus come from the cluster and the snapshot of their rows.
 * Immutable.
 */
@Internal(shared = true)
public final class GaugeRules {
  /**
   * In a result {@link RuleMode#WITHOUT_BAD}: the rules of the station's gauges in the range of the
   * query, in their order. Each is a line {@code TARGET FROM TO EFFECT}, with a grade or a gain.
   */
  public static final Column COLUMN = new Column("(gauge rules)", "", 0, 0, "", ValueKind.TEXT);

  private static final Target GAUGE =
      new Target(PlainNames.PRECIPITATION, null, Target.ANY, Target.ANY);
  private static final Column METAR = new Column("raw_report", "", 0, 0, "", ValueKind.TEXT);
  private static final Column METAR_HOUR = Column.decimal(PlainNames.PRECIPITATION, 3_600, "");

  public static final GaugeRules NONE = new GaugeRules("", METAR_HOUR);

  private record State(@Nullable Grade grade, double gain) {
    State with(String effect) {
      return Character.isDigit(effect.charAt(0))
          ? new State(grade, gain * Double.parseDouble(effect))
          : new State(Grade.valueOf(effect), gain);
    }
  }

  /** By the time from which each applies. */
  private final NavigableMap<Long, State> states = new TreeMap<>();

  /**
   * @param cell of {@link #COLUMN}; empty for none
   */
  public GaugeRules(String cell, Column kind) {
    states.put(Long.MIN_VALUE, new State(null, 1));
    for (String line : cell.lines().toList()) {
      String[] words = line.split(" ", -1);
      if (Objects.requireNonNull(Target.parse(words[0]), line).covers(kind)) {
        long from = Long.parseLong(words[1]);
        long to = Long.parseLong(words[2]);
        states.put(from, at(from));
        states.put(to, at(to));
        states.subMap(from, to).replaceAll((time, state) -> state.with(words[3]));
      }
    }
  }

  private State at(long time) {
    return Objects.requireNonNull(states.floorEntry(time)).getValue();
  }

  public boolean isEmpty() {
    return states.size() == 1;
  }

  public boolean isBad(long time) {
    return at(time).grade == Grade.BAD;
  }

  public boolean isGood(long time) {
    return at(time).grade == Grade.GOOD;
  }

  public double gain(long time) {
    return at(time).gain;
  }

  /** Whether some instant from {@code first} to {@code last} is flagged as bad. */
  public boolean hasBad(long first, long last) {
    for (Map.Entry<Long, State> one = states.floorEntry(first);
        one != null && one.getKey() <= last;
        one = states.higherEntry(one.getKey())) {
      if (one.getValue().grade == Grade.BAD) {
        return true;
      }
    }
    return false;
  }

  /** The columns whose rules matter to a result: the text of a METAR implies a dry hour. */
  public static Collection<Column> reviewed(Query query, Collection<Column> returned) {
    if (query.rules() != RuleMode.WITHOUT_BAD || !returned.contains(METAR)) {
      return returned;
    }
    var all = new ArrayList<>(returned);
    all.add(METAR_HOUR);
    return all;
  }

  /** The columns that explain to a total what some rules have done to its rows. */
  public static List<Column> columns(Query query, Collection<Column> returned, Rules rules) {
    if (query.rules() != RuleMode.WITHOUT_BAD
        || rules.isEmpty()
        || !(query.hint() instanceof ScanHint.Order)) {
      return List.of();
    }
    List<Column> gauges = reviewed(query, returned).stream().filter(GAUGE::covers).toList();
    return gauges.isEmpty() || rules.covering(gauges).isEmpty()
        ? List.of(Quality.FAILED_CHECKS)
        : List.of(Quality.FAILED_CHECKS, COLUMN);
  }

  /** The cells of {@link #COLUMN}; null if all are absent. */
  public static @Nullable ColumnVector cells(Hits hits, Rules rules) {
    int[] picks = hits.picks();
    int[] stations = hits.station();
    ColumnBuilder cells = null;
    var texts = new HashMap<StationKey, String>(); // rows may be in time order
    String text = "";
    for (int i = 0, last = -1; i < hits.count(); i++) {
      int station = stations[picks == null ? i : picks[i]];
      if (station != last) {
        text = texts.computeIfAbsent(hits.stations().get(station), key -> text(key, rules));
      }
      last = station;
      if (!text.isEmpty()) {
        cells = cells == null ? new ColumnBuilder(COLUMN, hits.count()) : cells;
        cells.text(i, text);
      }
    }
    return cells == null ? null : cells.vector(hits.count());
  }

  private static String text(StationKey station, Rules rules) {
    var selector = new StationSelector(station.network(), station.station());
    Rules own = rules.select(TimeRange.ALL, List.of(selector), Set.of());
    return own.isEmpty() ? "" : text(own.edits());
  }

  /** A cell of {@link #COLUMN}. */
  public static String text(List<Edit> rules) {
    var lines = new StringJoiner("\n");
    for (Edit edit : rules) {
      String effect =
          edit.change() instanceof Change.Flag flag
              ? flag.grade().name()
              : edit.change() instanceof Change.Adjust adjust
                      && adjust.operation() == Change.Operation.GAIN
                  ? adjust.amount().toPlainString()
                  : "";
      if (!effect.isEmpty()) {
        String target = ((Change.Rule) edit.change()).variable();
        TimeRange period = edit.period();
        lines.add(target + " " + period.fromMicros() + " " + period.toMicros() + " " + effect);
      }
    }
    return lines.toString();
  }
}
