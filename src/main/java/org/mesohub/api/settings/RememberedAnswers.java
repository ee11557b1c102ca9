package org.mesohub.api.settings;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NetworkScope;
import org.mesohub.format.table.mapping.ColumnIdentity;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.StoredSensors;
import org.mesohub.proto.v1.RememberedAnswer;
import org.mesohub.support.hash.Sha256;

/**
 * The replicated answers about columns, by network and set of headings. A single heading is a field
 * of senders. Thread-safe; changes block, and are made on the leader.
 */
public final class RememberedAnswers {
  public static final Settings.Kind<RememberedAnswer> KIND =
      new Settings.Kind<>(
          "answer",
          RememberedAnswer.parser(),
          BackupPolicy.of(
              BackupPolicy.Part.MEANING,
              "sensor records and answers of the networks",
              (id, answer) -> answer.getNetwork()));

  /** Leaves most of the registers to tokens and the other settings. */
  private static final int BYTES_MAX = 512 << 10;

  private static final int NETWORK_BYTES_MAX = BYTES_MAX / 4;
  private static final int ID_BYTES = 6;

  private final Settings settings;
  private final UnaryOperator<String> canonical;
  private final SensorStore records;
  private final Supplier<List<RememberedAnswer>> all;
  private final Supplier<Map<List<String>, List<RememberedAnswer>>> byHeadings;

  /**
   * @param canonical resolves the aliases and former names of networks
   * @param currentId resolves the former ids of stations
   */
  public RememberedAnswers(
      Settings settings, UnaryOperator<String> canonical, UnaryOperator<StationKey> currentId) {
    this.records = new SensorStore(settings, canonical, currentId);
    this.settings = settings;
    this.canonical = canonical;
    this.all = settings.view(KIND, stored -> answers(stored).toList());
    this.byHeadings =
        settings.view(
            KIND,
            stored ->
                answers(stored).collect(Collectors.groupingBy(one -> key(one.getHeadingsList()))));
  }

  private static Stream<RememberedAnswer> answers(Map<String, RememberedAnswer> stored) {
    return stored.values().stream()
        .filter(RememberedAnswers::hasAnswers)
        .map(one -> one.toBuilder().clearRecords().build());
  }

  /** Whether a register has more than sensor records. */
  static boolean hasAnswers(RememberedAnswer answer) {
    return answer.getLinesCount() + answer.getZonesCount() > 0;
  }

  static String id(String network, List<String> headings) {
    return HexFormat.of()
        .formatHex(Sha256.of(network + "\n" + String.join("\n", headings)), 0, ID_BYTES);
  }

  public SensorStore records() {
    return records;
  }

  private static List<String> key(List<String> headings) {
    return headings.stream().map(name -> name.toLowerCase(Locale.ROOT)).sorted().toList();
  }

  /** The answer for these headings, in any order unless it names columns by position. */
  public Optional<RememberedAnswer> find(String network, List<String> headings) {
    List<RememberedAnswer> found =
        byHeadings.get().getOrDefault(key(headings), List.of()).stream()
            .filter(one -> isSame(one.getNetwork(), network))
            .toList();
    return found.stream()
        .filter(one -> one.getHeadingsList().equals(headings))
        .findFirst()
        .or(() ->
            found.stream()
                .filter(one -> !ColumnIdentity.isPositional(one.getLinesList().toString()))
                .findFirst());
  }

  /** The lines for some headings; without headings, those for all fields of senders. */
  public String lines(String network, List<String> headings) {
    return (headings.isEmpty()
            ? all.get().stream()
                .filter(one -> one.getHeadingsCount() == 1 && isSame(one.getNetwork(), network))
            : find(network, headings).stream())
        .flatMap(one -> one.getLinesList().stream())
        .collect(Collectors.joining("\n"));
  }

  /**
   * Adds lines and zones to an answer, in place of those that they contradict. Returns its id.
   *
   * @param putId of the put whose revert undoes this; may be empty
   */
  public synchronized String add(
      String network,
      List<String> headings,
      String lines,
      Map<String, String> zones,
      Set<String> confirmed,
      String putId) {
    String name = canonical.apply(network);
    Optional<RememberedAnswer> known = find(name, headings);
    RememberedAnswer.Builder next = known.orElse(RememberedAnswer.getDefaultInstance()).toBuilder();
    if (known.isEmpty()
        || (ColumnIdentity.isPositional(lines) && !next.getHeadingsList().equals(headings))) {
      next.setId(id(name, headings)).setNetwork(name).clearHeadings().addAllHeadings(headings);
    }
    List<String> merged =
        new ColumnTable(headings)
            .write(ColumnOrigin.REMEMBERED, String.join("\n", next.getLinesList()))
            .write(ColumnOrigin.ANSWER, lines)
            .entries()
            .map(entry -> entry.line().text())
            .toList();
    next.clearConfirmed().addAllConfirmed(confirmed);
    RememberedAnswer answer = next.clearLines().addAllLines(merged).putAllZones(zones).build();
    requireRoom(answer, all.get(), BYTES_MAX, "the cluster");
    requireRoom(
        answer,
        all.get().stream().filter(one -> isSame(one.getNetwork(), name)).toList(),
        NETWORK_BYTES_MAX,
        "network '" + network + "'");
    settings.update(
        KIND,
        answer.getId(),
        old -> {
          RememberedAnswer before = old == null ? RememberedAnswer.getDefaultInstance() : old;
          StoredSensors.Builder kept =
              SensorCodec.read(before).toBuilder().setReachesConsoles(headings.size() == 1);
          if (!before.getLinesList().equals(merged)
              || !before.getZonesMap().equals(answer.getZonesMap())) {
            ReplacedByPuts.add(kept, ReplacedByPuts.answer(before).setPutId(putId));
          }
          return answer.toBuilder().setRecords(kept.build().toByteString()).build();
        });
    return answer.getId();
  }

  private static void requireRoom(
      RememberedAnswer answer, List<RememberedAnswer> stored, int bytesMax, String owner) {
    int others =
        stored.stream()
            .filter(one -> !one.getId().equals(answer.getId()))
            .mapToInt(RememberedAnswer::getSerializedSize)
            .sum();
    if (others + answer.getSerializedSize() > bytesMax) {
      throw ApiException.invalid(
          "the answers of %s would exceed %d KiB; remove some with 'mesohub sensors forget'"
              .formatted(owner, bytesMax >> 10));
    }
  }

  /**
   * Removes parts of an answer. The records that puts derived from them no longer decide. What
   * curators have said stays.
   *
   * @param lines those that remain
   * @param zones the stations whose zones remain
   * @param derived selects the headings and settings of those records
   */
  public synchronized void retain(
      String id, List<String> lines, Set<String> zones, Predicate<String> derived) {
    settings.update(KIND, id, old -> old == null ? null : retained(old, lines, zones, derived));
  }

  private @Nullable RememberedAnswer retained(
      RememberedAnswer old, List<String> lines, Set<String> zones, Predicate<String> derived) {
    RememberedAnswer.Builder next = old.toBuilder().clearLines().addAllLines(lines);
    StoredSensors.Builder records = SensorCodec.read(old).toBuilder().clearReplaced();
    for (StoredSensors.Entry.Builder entry : records.getEntriesBuilderList()) {
      if (!entry.hasChange()) {
        Set.copyOf(entry.getSettingsMap().keySet()).stream()
            .filter(derived)
            .forEach(entry::removeSettings);
        entry.getSensorsBuilderList().stream()
            .filter(
                one -> derived.test(one.getHeading()) && !SensorCodec.read(one.build()).isMarked())
            .forEach(one -> one.setBasis(StoredSensors.Sensor.Basis.OPEN));
      }
    }
    var table = new RecordedTable(old, records.build(), this.records.current(old.getNetwork()));
    for (String id : old.getZonesMap().keySet()) {
      List<String> station = List.of(table.current().apply(id));
      if (!zones.contains(id)) {
        next.removeZones(id);
        // The zone of a table's first station is recorded for the network.
        if (table.lists(station) && table.settings(station).containsKey("zone")) {
          records.addEntriesBuilder().addAllStations(station).putSettings("zone", "");
        }
      }
    }
    if (!hasAnswers(next.build())) {
      next.clearConfirmed();
      records.clearReachesConsoles();
    }
    return SensorStore.orNone(next.setRecords(records.build().toByteString()).build());
  }

  /** Whether a scope includes a network under any of its names. */
  public boolean permits(NetworkScope scope, String network) {
    return scope.isAll() || scope.networks().stream().anyMatch(one -> isSame(one, network));
  }

  private boolean isSame(String network, String other) {
    return canonical.apply(network).equals(canonical.apply(other));
  }
}
