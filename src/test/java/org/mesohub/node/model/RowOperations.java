package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.model.oracle.Variable.DIRECTION;
import static org.mesohub.node.model.oracle.Variable.GAUGE;
import static org.mesohub.node.model.oracle.Variable.HUMIDITY;
import static org.mesohub.node.model.oracle.Variable.PRESSURE;
import static org.mesohub.node.model.oracle.Variable.SPEED;
import static org.mesohub.node.model.oracle.Variable.TEMPERATURE;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.model.oracle.Key;
import org.mesohub.node.model.oracle.Oracle;
import org.mesohub.node.model.oracle.Place;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.Station;
import org.mesohub.node.model.oracle.Variable;

/** Puts, deletions and their reverts. */
final class RowOperations {
  private RowOperations() {}

  static Operation.@Nullable Action put(Step step, Oracle oracle) {
    List<Variable> columns =
        step.text("coordinates").equals("yes") ? List.of(Variable.values()) : Variable.MEASURED;
    return write(step, oracle, step.span().slots(), columns);
  }

  /** Replaces some cells of existing rows. */
  static Operation.@Nullable Action correct(Step step, Oracle oracle) {
    return write(
        step,
        oracle,
        oracle.station(step.id()).rows().stream().mapToInt(Row::slot).filter(step.span()::contains),
        step.text("of").equals("wind") ? List.of(SPEED, DIRECTION) : List.of(TEMPERATURE));
  }

  static Operation.@Nullable Action delete(Step step, Oracle oracle) {
    Set<Key> keys = oracle.station(step.id()).keys(step.span());
    Operation.Action action = deletion(step, oracle, "delete", oracle.writes().withRows(keys));
    if (action != null) {
      oracle.writes().delete(step.number(), keys);
    }
    return action;
  }

  static Operation.@Nullable Action purge(Step step, Oracle oracle) {
    Set<Key> keys = oracle.station(step.id()).keys(step.span());
    Operation.Action action =
        deletion(step, oracle, "delete --purge", oracle.writes().withRows(keys));
    if (action != null) {
      oracle.writes().purge(keys);
    }
    return action;
  }

  static Operation.@Nullable Action revert(Step step, Oracle oracle) {
    int reverted = step.integer("step");
    if (!oracle.writes().inForce().contains(reverted) || oracle.writes().isPurged(reverted)) {
      return null;
    }
    return oracle.revert(step.number(), reverted)
        ? clusters -> clusters.revert(step, reverted)
        : null;
  }

  /**
   * A deletion must count the rows as readers see them, and name the other ids that it touches. A
   * bare date is refused where the station's day is not the UTC day.
   */
  private static Operation.@Nullable Action deletion(
      Step step, Oracle oracle, String command, Set<Key> rows) {
    if (rows.isEmpty()) {
      return null;
    }
    Station station = oracle.station(step.id());
    boolean isAhead =
        Span.ALWAYS
            .slots()
            .mapToObj(station::site)
            .allMatch(place -> place != null && place.isAheadOfUtc());
    return clusters -> {
      if (isAhead) {
        String date = " --from " + Span.date(step.span().from());
        RecoveryRig.Ran refused =
            clusters.run(step.organisation(), command + " --yes -s " + step.id() + date);
        assertThat(refused.code()).as(refused.text()).isEqualTo(2);
        assertThat(refused.err()).contains("--zone");
        clusters.tally().add(Tally.BARE_DATES, 1);
      }

      String output = clusters.commit(step, command + " --yes -s " + step.id() + step.period());
      assertThat(output)
          .containsPattern(
              "\\b" + rows.stream().map(Key::slot).distinct().count() + " rows? deleted");
      rows.stream()
          .filter(key -> !key.id().equals(step.id()))
          .forEach(key -> assertThat(output).containsPattern("\\b" + Ids.bare(key.id()) + "\\b"));
    };
  }

  private static Operation.@Nullable Action write(
      Step step, Oracle oracle, IntStream slots, List<Variable> columns) {
    Station station = oracle.station(step.id());
    var rows = new HashMap<Key, Map<Variable, Double>>();
    var csv = new StringBuilder("network,station,time");
    columns.forEach(column -> csv.append(',').append(column.label));
    for (int slot : slots.toArray()) {
      var key = new Key(step.id(), slot);
      Map<Variable, Double> row = weather(step.number(), slot, station.instrument(key));
      row.keySet().retainAll(columns);
      rows.put(key, row);
      csv.append('\n').append(step.id().replace('/', ',')).append(',').append(Span.time(slot));
      columns.forEach(column -> csv.append(',').append(Objects.toString(row.get(column), "")));
    }
    return oracle.writes().put(step.number(), station, rows)
        ? clusters -> clusters.put(step, csv + "\n")
        : null;
  }

  /** Each set of instruments repeats its own coordinates, and its gauge has its own level. */
  private static Map<Variable, Double> weather(int step, int slot, Key instrument) {
    var random = new SplittableRandom(1_000L * step + slot);
    int site = Ids.bare(instrument.id()).charAt(0) - 'A';
    boolean calm = random.nextInt(4) == 0;
    var row = new TreeMap<>(Place.numbered(200 + site).cells());
    row.put(TEMPERATURE, random.nextInt(-120, 120) / 10.0);
    row.put(HUMIDITY, (double) random.nextInt(30, 70));
    row.put(PRESSURE, (double) random.nextInt(86_000, 90_000));
    row.put(SPEED, calm ? 0 : random.nextInt(50, 120) / 10.0);
    row.put(DIRECTION, calm ? 0 : 10.0 * random.nextInt(1, 37));
    row.put(GAUGE, 20 + 65 * site + 1.5 * (slot - slot % 3));
    // Extremes of 12 hours at 06 and 18 UTC. The second day has none, and the third no minimum.
    if (Set.of(2, 26).contains(slot)) {
      row.put(Variable.LOW, random.nextInt(-150, -80) / 10.0);
    }
    if (Set.of(6, 22, 30).contains(slot)) {
      row.put(Variable.HIGH, random.nextInt(80, 150) / 10.0);
    }
    return row;
  }
}
