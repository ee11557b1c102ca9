package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Tombstone;

/** Versions cut into batches anywhere, also within a key, against a fold in maps. */
class VersionMergeTest {
  private static final List<Column> COLUMNS =
      List.of(
          Column.decimal("air_temperature", 0, "[degF]"),
          Column.decimal("relative_humidity", 0, "%"));

  /** One cell; its value is also its commit, commit time and source. */
  private record Version(RowKey key, int cluster, int column, int value) {}

  @Test
  void equalsTheFoldOfAllVersionsThatAreNotDeleted() {
    for (long seed = 0; seed < 300; seed++) {
      var random = new Random(seed);
      boolean large = seed % 100 == 0;
      int clusters = 1 + random.nextInt(5);
      int count = large ? 40_000 : 1 + random.nextInt(120);
      List<Version> all =
          IntStream.range(2, count + 2)
              .mapToObj(value ->
                  new Version(
                      new RowKey(
                          new StationKey("n", "s" + random.nextInt(large ? 3_000 : 3)),
                          random.nextInt(5) * Day.MICROS / 2),
                      random.nextInt(clusters),
                      random.nextInt(2),
                      value))
              .toList();
      int deleter = random.nextInt(clusters);
      int deletedAt = random.nextInt(count);
      var inputs = new ArrayList<VersionMerge.Input>();
      var batches = new ArrayList<Iterator<AnswerBatch>>();
      for (int i = 0; i < clusters; i++) {
        int cluster = i;
        List<Tombstone> deletions =
            i == deleter
                ? List.of(new Tombstone(deletedAt, new Day(1).range(), Set.of(), List.of()))
                : List.of();
        inputs.add(
            new VersionMerge.Input(
                "c" + i,
                COLUMNS,
                new VersionRead.Context(deletions, Set.of()).exported("c" + i),
                (day, station) -> true));
        batches.add(
            cut(
                all.stream()
                    .filter(v -> v.cluster == cluster || random.nextInt(4) == 0)
                    .sorted(Comparator.comparing(Version::key))
                    .toList(),
                large ? 8_192 : 6,
                random));
      }
      var expected = new TreeMap<RowKey, Map<Integer, Long>>();
      all.stream()
          .filter(v ->
              v.cluster != deleter
                  || v.value >= deletedAt
                  || Day.epochDayOf(v.key.timeMicros()) != 1)
          .forEach(v ->
              expected
                  .computeIfAbsent(v.key, key -> new TreeMap<>())
                  .put(v.column, (long) v.value));

      var merge = new VersionMerge(Order.KEYS, Query.of(Selection.ALL), inputs, Set.of());

      assertThat(drain(merge, batches))
          .as("seed %d", seed)
          .isEqualTo(List.copyOf(expected.entrySet()));
    }
  }

  @Test
  void aDeletionSparesRowsOfItsClusterThatReuseACommitNumberAfterARestore() {
    var deletion =
        new Tombstone(
            9, TimeRange.ALL, Set.of("n"), List.of(), new Tombstone.Author("a", 50, 1_000));
    assertThat(deletion.hides(new Origin(3, "a", 45, 1_000, "", ""))).isTrue();
    assertThat(deletion.hides(new Origin(3, "a", 45, 1_001, "", ""))).isFalse();
    assertThat(deletion.hides(new Origin(3, "", 3, 900, "", ""))).isFalse();
  }

  private static Iterator<AnswerBatch> cut(List<Version> versions, int rowsMax, Random random) {
    var batches = new ArrayList<AnswerBatch>();
    for (int from = 0, to; from < versions.size(); from = to) {
      to = Math.min(versions.size(), from + 1 + random.nextInt(rowsMax));
      var builder = new BatchBuilder(to - from);
      var origins = new ArrayList<Origin>();
      for (Version v : versions.subList(from, to)) {
        int column = builder.column(COLUMNS.get(v.column));
        builder.addRow(builder.station(v.key.station()), v.key.timeMicros());
        builder.decimal(column, v.value, 0);
        origins.add(new Origin(1, "c" + v.cluster, v.value, v.value, "" + v.value, ""));
      }
      batches.add(
          new AnswerBatch(builder.build(), null, origins, IntStream.range(0, to - from).toArray()));
    }
    return batches.iterator();
  }

  private static List<Map.Entry<RowKey, Map<Integer, Long>>> drain(
      VersionMerge merge, List<Iterator<AnswerBatch>> batches) {
    var rows = new ArrayList<Map.Entry<RowKey, Map<Integer, Long>>>();
    while (true) {
      for (int input : merge.wants()) {
        if (batches.get(input).hasNext()) {
          merge.give(input, batches.get(input).next());
        } else {
          merge.end(input);
        }
      }
      AnswerBatch batch = merge.next();
      if (batch == null && merge.wants().isEmpty()) {
        return rows;
      }
      for (int row = 0; batch != null && row < batch.rows().rows(); row++) {
        var cells = new TreeMap<Integer, Long>();
        for (ColumnVector vector : batch.rows().columns()) {
          if (vector.isPresent(row)) {
            cells.put(
                COLUMNS.indexOf(vector.column()), ((ColumnVector.Decimals) vector).unscaled()[row]);
          }
        }
        assertThat(
                batch.sources().of(row).stream()
                    .map(source -> Long.valueOf(source.source()))
                    .collect(Collectors.toSet()))
            .isEqualTo(Set.copyOf(cells.values()));
        rows.add(
            Map.entry(
                new RowKey(batch.rows().stationAt(row), batch.rows().timeMicros()[row]), cells));
      }
    }
  }
}
