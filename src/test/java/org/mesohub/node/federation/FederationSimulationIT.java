package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.Seeds;
import org.mesohub.node.Federation;
import org.mesohub.node.InterfaceReads;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.OracleWorld;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.node.StationCalls;
import org.mesohub.node.UnionOracle;
import org.mesohub.node.UnionOracleAdapter;
import org.mesohub.proto.v1.BoundingBox;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;

/**
 * Scatters rows, partial corrections, deletions and edits over two to five clusters, with random
 * links, owners, push, pull and failures. Every default query equals the {@link UnionOracle} or is
 * visibly incomplete. {@code -Dfederation.seed} names the first seed of the slow run.
 */
class FederationSimulationIT {
  private static final long HOUR = 3_600_000_000L;
  private static final long START = 17_600 * 24 * HOUR;
  private static final int DAYS = 3;
  private static final String OWNED = "13";
  private static final String OWNER = "a";

  @TempDir Path folder;
  private final Map<String, Callable<NodeFixture>> starts = new HashMap<>();

  /** By cluster, the networks that it has edited. */
  private final Map<String, Set<String>> edited = new TreeMap<>();

  private final Set<String> described = new HashSet<>();
  private Random random;
  private List<String> names;
  private Federation federation;
  private UnionOracleAdapter oracle;
  private boolean owned;
  private int selectionsPerCheck;
  private int serial;
  private int rowsCompared;

  static LongStream sample() {
    return LongStream.of(1, 0, 6).limit(Seeds.count(1, 3));
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("sample")
  void a_sample(long seed) throws Exception {
    simulate(seed, 3);
  }

  static LongStream seeds() {
    long first = Long.getLong("federation.seed", 2);
    return LongStream.range(first, first + Long.getLong("federation.seeds", 40));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("seeds")
  void many(long seed) throws Exception {
    simulate(seed, 8);
  }

  private void simulate(long seed, int selections) throws Exception {
    selectionsPerCheck = selections;
    random = new Random(new SplittableRandom(seed).nextLong());
    names = List.of("a", "b", "c", "d", "e").subList(0, 2 + (int) (seed % 4));
    owned = random.nextBoolean();
    oracle = new UnionOracleAdapter(owned ? Map.of(OWNED, OWNER) : Map.of());
    try (var clusters = new Federation(folder, names)) {
      federation = clusters;
      start(Topology.values()[(int) (seed / 4 % 4)]);
      for (int round = 0; round < 3; round++) {
        for (int step = 0; step < 20; step++) {
          change(pick(names));
        }
        federation.settle();
        for (int step = 0; step < 3 * round; step++) {
          edit(pick(names));
        }
        edited.forEach((name, networks) -> networks.forEach(network -> anchor(name, network)));
        federation.settle();
        for (String name : names) {
          check(name, false);
        }
        if (round == 1) {
          outage(pick(names));
        }
      }
      assertThat(rowsCompared).isGreaterThan(100);
    }
  }

  private enum Topology {
    MESH,
    HUB,
    CHAIN,
    RING;

    boolean links(int one, int other, int count) {
      int distance = Math.abs(one - other);
      return distance > 0
          && switch (this) {
            case MESH -> true;
            case HUB -> one == 1 || other == 1;
            case CHAIN -> distance == 1;
            case RING -> distance == 1 || distance == count - 1;
          };
    }
  }

  private void start(Topology topology) throws Exception {
    for (String name : names) {
      String[] peers =
          names.stream()
              .filter(
                  other -> topology.links(names.indexOf(name), names.indexOf(other), names.size()))
              .map(other -> link(name, other))
              .toArray(String[]::new);
      String yaml =
          "owner: {%s}%nfederation: {transit: %b, acceptDeletionsFrom: %s}"
              .formatted(
                  owned ? "\"" + OWNED + "\": " + OWNER : "",
                  topology != Topology.MESH || random.nextBoolean(),
                  names.stream().filter(other -> random.nextBoolean()).toList());
      starts.put(name, () -> federation.start(name, yaml, peers));
      starts.get(name).call();
    }
    // The owner holds the first two days whatever is deleted, and never the third.
    for (int day = 0; day < 2; day++) {
      put(OWNER, List.of("TMPF"), Set.of(new Key(OWNED, "ANCHOR", START + day * 24 * HOUR)));
    }
  }

  private String link(String from, String to) {
    return switch (random.nextInt(4)) {
      case 0 -> federation.peer(to, "push: {networks: %s}".formatted(copiedTo(to)));
      case 1 -> federation.peer(to, "pull: {networks: %s, every: 1s}".formatted(copiedTo(from)));
      default -> federation.peer(to);
    };
  }

  private String copiedTo(String receiver) {
    return (owned && receiver.equals(OWNER)) || random.nextInt(3) == 0 ? "[\"11\", \"12\"]" : "[]";
  }

  private void change(String at) {
    int kind = random.nextInt(20);
    if (kind == 0) {
      federation.at(at).compact();
    } else if (kind < 5) {
      Selection.Builder keys = keys();
      if (owned && at.equals(OWNER)) {
        keys.addStations(station(network()));
      }
      // A cluster deletes under those ids of a station that it knows.
      for (String named : List.copyOf(keys.getStationsList())) {
        keys.addAllStations(
            Stream.of("S", "R")
                .flatMap(prefix ->
                    Stream.of(0, 1).map(number -> prefix + named.substring(1, 3) + number))
                .filter(id -> oracle.edits().current(id).equals(oracle.edits().current(named)))
                .toList());
      }
      federation.at(at).delete(DeleteRequest.newBuilder().setSelection(keys).build());
      oracle.delete(at, keys.build());
    } else {
      var keys = new LinkedHashSet<Key>();
      for (int left = 1 + random.nextInt(12); left > 0; left--) {
        String network = network();
        int days = days(at, network);
        keys.add(new Key(network, station(network), START + random.nextInt(2 * days) * 12 * HOUR));
      }
      put(
          at,
          pick(List.of(List.of("TMPF"), List.of("RELH"), List.of("SLAT", "SLON", "TMPF", "RELH"))),
          keys);
    }
  }

  /** The edits of a cluster count where it is queried, so it gets a row on every day. */
  private void anchor(String at, String network) {
    put(
        at,
        List.of("TMPF"),
        IntStream.range(0, days(at, network))
            .mapToObj(day -> new Key(network, "ANCHOR", START + day * 24 * HOUR))
            .collect(Collectors.toSet()));
  }

  private static int days(String at, String network) {
    return at.equals(OWNER) && network.equals(OWNED) ? 2 : DAYS;
  }

  private void edit(String at) throws InterruptedException {
    var calls = new StationCalls(federation.at(at));
    List<String> own = oracle.edits().idsOf(at);
    if (!own.isEmpty() && random.nextInt(3) == 0) {
      String id = pick(own);
      calls.edit("withdraw: '" + id + "'");
      oracle.edits().withdraw(id);
    } else {
      String network = network();
      String station = station(network);
      put(at, List.of("RELH"), Set.of(new Key(network, station, START)));
      edited.computeIfAbsent(at, absent -> new TreeSet<>()).add(network);
      calls
          .edit(
              "network: '%s' station: '%s' reason: 'test' %s"
                  .formatted(network, station, change(at, network, station)))
          .getEditsList()
          .forEach(edit -> oracle.edit(at, edit));
    }
    federation.settle();
  }

  /** Stations that end in 2 may be described once, and the others renamed or merged. */
  private String change(String at, String network, String station) {
    int halves = 2 * days(at, network);
    int from = random.nextInt(halves);
    String period =
        "from_us: %d to_us: %d "
            .formatted(
                START + from * 12 * HOUR,
                START + (from + 1 + random.nextInt(halves - from)) * 12 * HOUR);
    int kind = random.nextInt(network.equals(OWNED) ? 3 : 6);
    if (kind > 2 && !station.endsWith("2")) {
      String id = pick(List.of("R", "S")) + network + random.nextInt(2);
      return "rename: '%s' %s"
          .formatted(id, oracle.edits().current(id).equals(id) ? "" : "join {}");
    }
    if (kind > 2 && described.add(station)) {
      return period + "describe {latitude: '10' longitude: '10'}";
    }
    return period
        + (kind == 0
            ? "flag {variable: 'relative_humidity' grade: %s}"
                .formatted(pick(List.of("BAD", "BAD", "GOOD")))
            : "adjust {variable: 'relative_humidity' offset: '%d' unit: '%%'}"
                .formatted(1 + random.nextInt(5)));
  }

  private void put(String at, List<String> labels, Set<Key> keys) {
    // No value repeats: a put does not store what the cluster already has. The decimals name the
    // source.
    serial++;
    List<Row> rows =
        keys.stream()
            .map(key ->
                new Row(
                    key,
                    labels.stream()
                        .collect(
                            Collectors.toMap(
                                label -> label,
                                label -> "%d.%02d".formatted(1 + random.nextInt(80), serial)))))
            // A dated record can replace a row's coordinates, which only ModelIT models.
            .filter(row -> !(labels.contains("SLAT") && row.key().station().endsWith("2")))
            .toList();
    if (rows.isEmpty()) {
      return;
    }
    federation.at(at).putFrom("%02d".formatted(serial), OracleWorld.file(labels, rows));
    oracle.put(at, rows);
  }

  private void outage(String down) throws Exception {
    federation.stop(down);
    for (String name : names) {
      if (!name.equals(down)) {
        check(name, true);
      }
    }
    starts.get(down).call();
  }

  private void check(String at, boolean mayBeIncomplete) throws Exception {
    var reads = new InterfaceReads(federation.at(at));
    for (int i = 0; i < selectionsPerCheck; i++) {
      Selection selection =
          i == 0
              ? Selection.newBuilder().setFromUs(START).setToUs(START + DAYS * 24 * HOUR).build()
              : filtered(keys());
      QueryRequest raw = QueryRequest.newBuilder().setSelection(selection).setRaw(true).build();
      QueryRequest checked =
          raw.toBuilder().setRaw(false).setQuality(Quality.QUALITY_REMOVE).build();
      var all =
          new ArrayList<>(
              reads.all(selection, oracle.rows(at, selection), oracle.rows(at, checked)));
      all.add(reads.values(raw, oracle.rows(at, raw)));
      for (InterfaceReads.Read read : all) {
        Supplier<String> what =
            () -> "%s at %s of %s: %s".formatted(read.name(), at, selection, read.incomplete());
        if (read.incomplete().isEmpty()) {
          assertThat(read.actual()).as(what).containsExactlyElementsOf(read.expected());
          rowsCompared += read.actual().size();
        } else {
          assertThat(mayBeIncomplete).as(what).isTrue();
        }
      }
    }
  }

  private Selection.Builder keys() {
    long from = START + random.nextInt(2 * DAYS) * 12 * HOUR;
    var keys =
        Selection.newBuilder()
            .setFromUs(from)
            .setToUs(from + (1 + random.nextInt(2 * DAYS)) * 12 * HOUR);
    return switch (random.nextInt(3)) {
      case 0 -> keys.addNetworks(network());
      case 1 -> keys.addStations(station(network()));
      default -> keys;
    };
  }

  private Selection filtered(Selection.Builder selection) {
    for (String label : List.of("TMPF", "RELH")) {
      if (random.nextInt(3) == 0) {
        selection.addWhere(
            Condition.newBuilder()
                .setVariable(label)
                .setOp(Condition.Op.LT)
                .addValues("" + (20 + random.nextInt(50))));
      }
    }
    if (random.nextInt(4) == 0) {
      selection.setBbox(BoundingBox.newBuilder().setEast(90).setNorth(20 + random.nextInt(50)));
    }
    return selection.build();
  }

  private String network() {
    return pick(List.of("11", "12", OWNED));
  }

  private String station(String network) {
    return "S" + network + random.nextInt(3);
  }

  private <T> T pick(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }
}
