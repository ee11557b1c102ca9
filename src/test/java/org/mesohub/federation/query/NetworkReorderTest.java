package org.mesohub.federation.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.segment.RowKey;

class NetworkReorderTest {
  private static final LinkNames NAMES = LinkNames.of("x", Set.of("10", "a-b"));
  private static final List<String> REMOTE =
      List.of("1", "1-", "10", "100", "1@c", "1A", "2", "a", "a-b", "ab");

  @Test
  void equals_a_sort_for_any_networks_and_batches() {
    for (int seed = 0; seed < 500; seed++) {
      var random = new Random(seed);
      var sent = new ArrayList<RowKey>();
      var expected = new HashMap<Integer, Set<String>>();
      for (int day = 0; day < 3; day++) {
        List<String> networks = REMOTE.stream().filter(one -> random.nextBoolean()).toList();
        expected.put(day, seed % 2 == 0 ? NAMES.toLocal(networks) : null);
        for (String network : networks) {
          for (int row = random.nextInt(4); row < 3; row++) {
            sent.add(key(network, day, row));
          }
        }
      }
      var reorder = new NetworkReorder(NAMES, Order.KEYS, expected::get);
      for (int from = 0, to; from < sent.size(); from = to) {
        to = Math.min(sent.size(), from + 1 + random.nextInt(9));
        reorder.add(batch(sent.subList(from, to)));
      }
      reorder.flush();
      var received = new ArrayList<RowKey>();
      while (reorder.hasNext()) {
        ObservationBatch rows = reorder.next().rows();
        IntStream.range(0, rows.rows())
            .forEach(row -> received.add(new RowKey(rows.stationAt(row), rows.timeMicros()[row])));
      }
      assertThat(received).as("seed %d", seed).isEqualTo(sent.stream().sorted().toList());
    }
  }

  @Test
  void holds_back_only_what_must_wait() {
    var reorder =
        new NetworkReorder(
            NAMES, Order.KEYS, day -> day < 2 ? Set.of("1@x", "2@x") : Set.of("1@x", "10"));
    AnswerBatch ordered = batch(List.of(key("1", 0, 0), key("2", 0, 0), key("1", 1, 0)));
    reorder.add(ordered);
    assertThat(reorder.next()).isSameAs(ordered);
    reorder.add(batch(List.of(key("1", 2, 0))));
    assertThat(reorder.next()).isNull();
    assertThat(reorder.heldBytes()).isPositive();
  }

  private static RowKey key(String remote, int day, int micros) {
    return new RowKey(
        NAMES.toLocal(new StationKey(remote, "S")), new Day(day).startMicros() + micros);
  }

  private static AnswerBatch batch(List<RowKey> keys) {
    List<StationKey> stations = keys.stream().map(RowKey::station).distinct().toList();
    return new AnswerBatch(
        new ObservationBatch(
            keys.size(),
            stations,
            keys.stream().mapToInt(key -> stations.indexOf(key.station())).toArray(),
            keys.stream().mapToLong(RowKey::timeMicros).toArray(),
            List.of()),
        null,
        List.of(),
        null);
  }
}
