package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.v1.QueryRequest;

/** A node that keeps rows for a day, and compacts nothing by itself. */
class RetentionIT {
  private static final long TEN_OCLOCK = 1_521_194_400_000_000L;
  private static final long DAY = Duration.ofDays(1).toSeconds() * 1_000_000;

  @TempDir Path folder;

  @Test
  void a_day_that_is_too_old_goes_with_its_chunks() throws Exception {
    var clock = new AtomicLong(TEN_OCLOCK);
    try (var node = new NodeFixture(config(), clock::get)) {
      node.put(file(TEN_OCLOCK, 30_000));
      assertThat(node.status().getChunkBytes()).as("more than the log takes").isGreaterThan(65_536);
      assertThat(counted(node, "collected_chunks")).isZero();

      clock.addAndGet(3 * DAY);
      node.put(file(clock.get(), 1));
      eventually(
          "the old day's end",
          () -> {
            assertThat(node.status().getDays()).isEqualTo(1);
            assertThat(counted(node, "collected_chunks")).isPositive();
            assertThat(counted(node, "dropped_days")).isOne();
            return true;
          });
      assertThat(node.rows(QueryRequest.getDefaultInstance())).hasSize(1);
    }
  }

  @Test
  void a_clock_that_jumps_a_year_ahead_takes_no_day() {
    var clock = new AtomicLong(TEN_OCLOCK);
    try (var node =
        new NodeFixture(config(), NodeEnvironment.of(clock::get).withSteadyClock(() -> 7))) {
      node.put(file(TEN_OCLOCK, 1));
      clock.addAndGet(365 * DAY);
      node.put(file(clock.get(), 1));
      node.compact();
      assertThat(node.status().getDays()).isEqualTo(2);
      assertThat(node.rows(QueryRequest.getDefaultInstance())).hasSize(2);
    }
  }

  /** No commit takes rows that are too old. */
  @Test
  void stations_that_went_with_their_days_are_listed_no_more() throws Exception {
    var clock = new AtomicLong(TEN_OCLOCK);
    String stations = "/v2/stations/metadata";
    try (var node = new NodeFixture(config(), clock::get)) {
      node.put(file(TEN_OCLOCK, 1));
      assertThat(node.page(stations)).contains("\"S0\"");
      clock.addAndGet(3 * DAY);
      eventually(
          "the old day's end",
          () -> {
            node.page("/health/ready"); // writes the time into the log
            assertThat(node.page(stations)).doesNotContain("\"S0\"");
            return true;
          });
    }
  }

  private NodeConfig config() {
    NodeConfig usual = NodeFixture.config(folder);
    assertThat(usual.compaction().enabled()).isFalse();
    return usual.toBuilder().retention(Duration.ofDays(1)).build();
  }

  /** A row a station, values at random. */
  private static byte[] file(long micros, int stations) {
    var random = new Random(stations);
    List<Row> rows = new ArrayList<>();
    for (int station = 0; station < stations; station++) {
      String value = random.nextInt(1_000_000) + "." + (10 + random.nextInt(90));
      rows.add(new Row(new Key("1", "S" + station, micros), Map.of("TMPF", value)));
    }
    return OracleWorld.file(List.of("TMPF"), rows);
  }

  /** A counter of the node's background work. */
  private static double counted(NodeFixture node, String what) {
    return node.page("/metrics")
        .lines()
        .filter(line -> line.startsWith("mesohub_maintenance_" + what + "_total"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }
}
