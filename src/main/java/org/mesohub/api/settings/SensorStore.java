package org.mesohub.api.settings;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.format.ColumnText;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.HeldField;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecords;
import org.mesohub.observation.Column;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.ImpliedZones;
import org.mesohub.proto.internal.v1.StoredSensors;
import org.mesohub.proto.v1.RememberedAnswer;
import org.mesohub.storage.catalog.Registers;

/**
 * The replicated sensor records. They share the registers of the remembered answers for the same
 * headings. Thread-safe; changes block, and are made on the leader.
 */
public final class SensorStore implements SensorRecords {
  private static final int BYTES_MAX = 2 << 20;
  private static final int NETWORK_BYTES_MAX = 512 << 10;

  private record Parsed(RememberedAnswer answer, StoredSensors stored) {}

  private final Settings settings;
  private final UnaryOperator<String> canonical;
  private final UnaryOperator<StationKey> currentId;
  private final Supplier<List<Parsed>> all;

  /** The fields that are read for every message. */
  private final Supplier<List<Parsed>> fields;

  private final Supplier<ChangeVersion> version;
  private final Supplier<Boolean> needsMeanings;

  /**
   * @param canonical resolves the aliases and former names of networks
   * @param currentId resolves the former ids of stations
   */
  SensorStore(
      Settings settings, UnaryOperator<String> canonical, UnaryOperator<StationKey> currentId) {
    this.settings = settings;
    this.canonical = canonical;
    this.currentId = currentId;
    this.all = settings.view(RememberedAnswers.KIND, stored -> parsed(stored.values().stream()));
    this.fields =
        settings.view(
            RememberedAnswers.KIND,
            stored ->
                parsed(
                    stored.values().stream()
                        .filter(
                            one -> one.getHeadingsCount() == 1 && !one.getRecords().isEmpty())));
    this.version =
        settings.view(
            RememberedAnswers.KIND,
            stored -> {
              var all = new ChangeVersion(canonical);
              stored.values().forEach(one -> all.add(one.getNetwork(), SensorCodec.read(one)));
              return all;
            });
    this.needsMeanings =
        settings.view(
            RememberedAnswers.KIND,
            stored ->
                stored.values().stream()
                    .flatMap(one -> SensorCodec.read(one).getEntriesList().stream())
                    .anyMatch(entry -> entry.getChange().getIsStoredWithValues()));
  }

  @Override
  public Version version() {
    return version.get();
  }

  /** Whether a change relies on the meanings that are stored with later values. */
  public boolean needsMeanings() {
    return needsMeanings.get();
  }

  private static List<Parsed> parsed(Stream<RememberedAnswer> answers) {
    return answers.map(one -> new Parsed(one, SensorCodec.read(one))).toList();
  }

  /** The present id of a station of a network, in its composed Unicode form. An empty id stays. */
  public UnaryOperator<String> current(String network) {
    String name = canonical.apply(network);
    return id ->
        id.isEmpty()
            ? id
            : renamed(new StationKey(name, id.strip().replace(' ', '_'))).forms().get(0).station();
  }

  private StationKey renamed(StationKey id) {
    for (StationKey form : id.forms()) {
      StationKey now = currentId.apply(form);
      if (!now.equals(form)) {
        return now;
      }
    }
    return id;
  }

  /** The present name of the network of some records. */
  public String network(RecordedTable table) {
    return canonical.apply(table.answer().getNetwork());
  }

  /** The tables and fields of all networks. */
  public List<RecordedTable> tables() {
    return all.get().stream()
        .map(one -> new RecordedTable(one.answer, one.stored, current(one.answer.getNetwork())))
        .toList();
  }

  /** The tables and fields of a network. */
  public List<RecordedTable> tables(String network) {
    return of(network, all.get());
  }

  private List<RecordedTable> of(String network, List<Parsed> candidates) {
    if (candidates.isEmpty()) {
      return List.of();
    }
    String name = canonical.apply(network);
    UnaryOperator<String> current = current(network);
    return candidates.stream()
        .filter(one -> canonical.apply(one.answer.getNetwork()).equals(name))
        .map(one -> new RecordedTable(one.answer, one.stored, current))
        .toList();
  }

  /** The recorded table that an input continues: one that shares most of their headings. */
  public Optional<RecordedTable> continued(TableKey key) {
    return mostSimilar(
        key,
        one ->
            one.stored().getEntriesCount() > 0 && one.stored().getProfile().equals(key.profile()));
  }

  /** The most similar table that has a remembered answer. */
  public Optional<RecordedTable> answered(TableKey key) {
    return mostSimilar(key, one -> RememberedAnswers.hasAnswers(one.answer()));
  }

  private Optional<RecordedTable> mostSimilar(TableKey key, Predicate<RecordedTable> wanted) {
    List<String> stations = key.stations().stream().map(current(key.network())).toList();
    return tables(key.network()).stream()
        .filter(one -> !one.isField() && wanted.test(one) && one.share(key.headings()) > 0.5)
        .max(
            Comparator.comparing((RecordedTable one) -> one.lists(stations))
                .thenComparing(one -> one.hasHeadings(key.headings()))
                .thenComparing(one -> one.share(key.headings())));
  }

  /** For messages, which have records only by field. */
  @Override
  public Recall table(TableKey key) {
    return new CuratedReading(key, null, List.of(), fields(key.network()));
  }

  @Override
  public FieldChanges fields(String network) {
    List<FieldChanges.Change> changes =
        of(network, fields.get()).stream()
            .flatMap(one -> one.made().stream())
            .sorted(Comparator.comparingLong(one -> one.stored().getMadeUs()))
            .map(RecordedTable.Made::change)
            .toList();
    return new FieldChanges(changes, current(network));
  }

  @Override
  public String consoleAnswer(String network, String field) {
    for (Parsed one : fields.get()) {
      if (one.stored.getReachesConsoles()
          && one.answer.getHeadings(0).equalsIgnoreCase(field)
          && canonical.apply(one.answer.getNetwork()).equals(canonical.apply(network))) {
        return String.join("\n", one.answer.getLinesList());
      }
    }
    return "";
  }

  /** The variables that some networks store a heading in, also if it is written as an own name. */
  public List<String> variablesOf(String heading, Predicate<String> networks) {
    Set<String> variables = new LinkedHashSet<>();
    for (Parsed table : all.get()) {
      for (StoredSensors.Entry entry :
          networks.test(canonical.apply(table.answer.getNetwork()))
              ? table.stored.getEntriesList()
              : List.<StoredSensors.Entry>of()) {
        entry.getSensorsList().stream()
            .filter(one ->
                !entry.getChange().getUndone()
                    && (one.getHeading().equalsIgnoreCase(heading)
                        || CustomNames.of(one.getHeading().replaceFirst("\\s*[(\\[].*", ""))
                            .equalsIgnoreCase(heading)))
            .map(one -> SensorCodec.read(one).untimed())
            .filter(column -> column != null && !column.variable().equals(heading))
            .forEach(column -> variables.add(Objects.requireNonNull(column).variable()));
      }
    }
    return List.copyOf(variables);
  }

  /** By station, the columns in which each value holds until the next one. */
  public Map<StationKey, Set<Column>> held(Predicate<String> networks) {
    Map<StationKey, Set<Column>> columns = new TreeMap<>();
    for (Parsed field : fields.get()) {
      for (StoredSensors.Held one : field.stored.getHeldList()) {
        StationKey station = present(field.answer.getNetwork(), one.getStation());
        Column column = SensorCodec.column(one.getColumn());
        if (column != null && networks.test(station.network())) {
          station
              .forms()
              .forEach(form -> columns.computeIfAbsent(form, key -> new HashSet<>()).add(column));
        }
      }
    }
    return columns;
  }

  /**
   * By station, the local zone in which its files were read. If a table has more stations than it
   * lists, an empty id stands for the unlisted ones of its network, and an empty zone for none.
   */
  public Map<StationKey, String> fileZones() {
    var zones = new HashMap<StationKey, String>();
    for (RecordedTable table : tables()) {
      String network = network(table);
      table
          .localZones()
          .forEach((id, zone) ->
              new StationKey(network, id)
                  .forms()
                  .forEach(form -> zones.merge(form, zone, ImpliedZones::either)));
    }
    Set<String> open =
        zones.entrySet().stream()
            .filter(one -> one.getKey().station().isEmpty() && !one.getValue().isEmpty())
            .map(one -> one.getKey().network())
            .collect(Collectors.toSet());
    zones
        .entrySet()
        .removeIf(one -> one.getValue().isEmpty() && !open.contains(one.getKey().network()));
    return zones;
  }

  private StationKey present(String network, String station) {
    return new StationKey(canonical.apply(network), current(network).apply(station));
  }

  /** Those of some fields that {@link #hold} would add to the records. */
  public List<HeldField> unrecorded(List<HeldField> sent) {
    Map<StationKey, Set<Column>> recorded = sent.isEmpty() ? Map.of() : held(network -> true);
    return sent.stream()
        .filter(one ->
            !recorded
                .getOrDefault(present(one.station().network(), one.station().station()), Set.of())
                .contains(one.column()))
        .filter(one -> one.column().equals(SensorCodec.column(SensorCodec.label(one.column()))))
        .toList();
  }

  /** Records that the values of a field hold. */
  public void hold(HeldField field) {
    StationKey station = present(field.station().network(), field.station().station());
    StoredSensors.Held held =
        StoredSensors.Held.newBuilder()
            .setStation(station.station())
            .setColumn(SensorCodec.label(field.column()))
            .build();
    update(
        field(station.network(), field.name()),
        latest ->
            latest.stored().getHeldList().contains(held)
                ? latest.stored()
                : latest.stored().toBuilder().addHeld(held).build());
  }

  /** Records how a put has read a table, and returns what its sender should know. */
  public List<Notice> record(TableRecording.Put put, boolean dryRun) {
    RecordedTable table = tableOf(put);
    var planned = new TableRecording(table, put);
    if (planned.run().equals(table.stored()) || dryRun) {
      return planned.notices;
    }
    synchronized (this) {
      var notices = new ArrayList<Notice>();
      update(
          tableOf(put),
          latest -> {
            var recording = new TableRecording(latest, put);
            StoredSensors next = recording.run();
            notices.clear();
            notices.addAll(recording.notices);
            return next;
          });
      return notices;
    }
  }

  private RecordedTable tableOf(TableRecording.Put put) {
    TableKey key = put.table();
    return continued(key)
        .filter(similar -> !put.departsFrom(similar))
        .orElseGet(() -> exact(key.network(), key.headings(), key.profile()));
  }

  /** The records of a field, which may be empty so far. */
  public RecordedTable field(String network, String name) {
    return exact(network, List.of(name), "");
  }

  private RecordedTable exact(String network, List<String> headings, String profile) {
    String name = canonical.apply(network);
    return tables(network).stream()
        .filter(one ->
            one.stored().getProfile().equals(profile)
                && (one.hasHeadings(headings) || (one.isField() && one.share(headings) == 1)))
        .findFirst()
        .orElseGet(() ->
            new RecordedTable(
                RememberedAnswer.newBuilder()
                    .setId(RememberedAnswers.id(name + profile, headings))
                    .setNetwork(name)
                    .addAllHeadings(headings)
                    .build(),
                StoredSensors.getDefaultInstance(),
                current(network)));
  }

  /**
   * What a curator says about a table.
   *
   * @param station empty for the network
   * @param putId of the put that corrects stored values; may be empty
   * @param sources a pattern of those whose values it corrects; empty for all
   * @param storesMeanings whether values are stored with their meanings from now on
   */
  public record Said(
      String station,
      List<SensorRecord> sensors,
      TimeRange period,
      long madeMicros,
      String putId,
      String sources,
      boolean storesMeanings) {}

  /** Adds what a curator says. */
  public void set(RecordedTable table, Said said) {
    update(table, latest -> with(latest, said));
    if (!said.putId.isEmpty()) {
      unrecorded(movedHeld(table, said)).forEach(this::hold);
    }
  }

  /**
   * Notes a meaning that stored values of a field have, before an answer replaces it. As an undone
   * change it reads no input, and lets a later correction find those values.
   */
  public void keepFormer(RecordedTable field, SensorRecord former) {
    if (SensorCodec.canStore(former)
        && field.given(former, "", true).stream().noneMatch(former::agreesWith)) {
      StoredSensors.Entry.Builder entry =
          StoredSensors.Entry.newBuilder().addSensors(SensorCodec.write(former));
      entry
          .getChangeBuilder()
          .setFromUs(TimeRange.ALL.fromMicros())
          .setToUs(TimeRange.ALL.toMicros())
          .setUndone(true);
      update(field, latest -> latest.stored().toBuilder().addEntries(entry).build());
    }
  }

  /** The new columns of held values that a correction names by their field or by their column. */
  private List<HeldField> movedHeld(RecordedTable table, Said said) {
    String network = network(table);
    List<HeldField> moved = new ArrayList<>();
    for (RecordedTable field : of(network, fields.get())) {
      for (StoredSensors.Held held : field.stored().getHeldList()) {
        StationKey station = present(network, held.getStation());
        for (SensorRecord sensor : said.sensors) {
          Column column = sensor.column();
          boolean isNamed =
              field.id().equals(table.id())
                  || held.getColumn().equals(SensorCodec.label(sensor.former()));
          if (column != null
              && isNamed
              && (said.station.isEmpty() || said.station.equals(station.station()))) {
            moved.add(new HeldField(station, field.answer().getHeadings(0), column));
          }
        }
      }
    }
    return moved;
  }

  /** Refuses what {@link #set} would refuse. */
  public void check(RecordedTable table, Said said) {
    withRecords(table.answer(), with(table, said));
  }

  private static StoredSensors with(RecordedTable table, Said said) {
    var entry =
        StoredSensors.Entry.newBuilder()
            .addAllStations(said.station.isEmpty() ? List.of() : List.of(said.station));
    for (SensorRecord sensor : said.sensors) {
      if (!SensorCodec.canStore(sensor)) {
        throw ApiException.invalid(
            "'%s' cannot be stored as %s; choose another name or unit"
                .formatted(sensor.heading(), ColumnText.everyday(sensor)));
      }
      entry.addSensors(SensorCodec.write(sensor));
    }
    entry
        .getChangeBuilder()
        .setFromUs(said.period.fromMicros())
        .setToUs(said.period.toMicros())
        .setMadeUs(said.madeMicros)
        .setPutId(said.putId)
        .setSources(said.sources)
        .setIsStoredWithValues(said.storesMeanings);
    return SupersededChanges.without(table.stored().toBuilder().addEntries(entry).build());
  }

  /** Whether a change that is in force gives a heading of a station a stored meaning. */
  public boolean has(StationKey station, FieldMeaning stored) {
    List<String> owners = List.of("", current(station.network()).apply(station.station()));
    return tables(station.network()).stream()
        .flatMap(table -> table.made().stream())
        .map(RecordedTable.Made::change)
        .filter(change ->
            owners.contains(change.station()) && (change.concerns(stored) || change.isOfColumn()))
        .map(change -> change.sensor().withTableSeconds(stored.column().intervalSeconds()))
        .anyMatch(sensor ->
            stored.column().equals(sensor.column())
                && (sensor.scale().compareTo(stored.factor()) == 0
                    || !sensor.heading().equalsIgnoreCase(stored.heading())));
  }

  /** By the id of each put that corrected values, whether its records are undone. */
  public Map<String, Boolean> corrections() {
    return all.get().stream()
        .flatMap(one -> one.stored.getEntriesList().stream())
        .map(StoredSensors.Entry::getChange)
        .filter(change -> !change.getPutId().isEmpty())
        .collect(
            Collectors.toMap(
                StoredSensors.Change::getPutId,
                StoredSensors.Change::getUndone,
                Boolean::logicalAnd));
  }

  /** Ends or restores the records that belong to a correction. */
  public void setUndone(String putId, boolean isUndone) {
    for (RecordedTable table : tables()) {
      if (table.stored().getEntriesList().stream()
          .anyMatch(entry -> entry.getChange().getPutId().equals(putId))) {
        update(
            table,
            latest -> {
              StoredSensors.Builder next = latest.stored().toBuilder();
              next.getEntriesBuilderList().stream()
                  .filter(entry -> entry.getChange().getPutId().equals(putId))
                  .forEach(entry -> entry.getChangeBuilder().setUndone(isUndone));
              return next.build();
            });
      }
    }
  }

  /** Brings back the answers and records that reverted puts have replaced. */
  public synchronized void followReverts(Predicate<String> isReverted) {
    for (RecordedTable table : tables()) {
      int last = table.stored().getReplacedCount() - 1;
      if (last >= 0 && isReverted.test(table.stored().getReplaced(last).getPutId())) {
        settings.update(
            RememberedAnswers.KIND,
            table.id(),
            old ->
                old == null
                    ? null
                    : orNone(
                        ReplacedByPuts.undone(
                            new RecordedTable(old, SensorCodec.read(old), table.current()),
                            isReverted)));
      }
    }
  }

  /**
   * Removes the records of some headings, and returns their number.
   *
   * @param station empty for those of the network and of all its stations
   */
  public int forget(RecordedTable table, String station, Predicate<String> headings) {
    var removed = new AtomicInteger();
    update(
        table,
        latest -> {
          removed.set(0);
          StoredSensors.Builder next = latest.stored().toBuilder().clearEntries();
          boolean isSole =
              station.isEmpty()
                  || next.getStationsList().stream()
                      .map(latest.current())
                      .toList()
                      .equals(List.of(station));
          for (StoredSensors.Entry entry : latest.stored().getEntriesList()) {
            boolean applies =
                station.isEmpty()
                    || latest.isOwn(entry, List.of(station))
                    || (isSole && entry.getStationsCount() == 0 && !entry.hasChange());
            var kept = entry.toBuilder().clearSensors();
            entry.getSensorsList().stream()
                .filter(one -> !(applies && headings.test(one.getHeading())))
                .forEach(kept::addSensors);
            entry.getSettingsMap().keySet().stream()
                .filter(subject -> applies && headings.test(subject))
                .forEach(kept::removeSettings);
            removed.addAndGet(
                entry.getSensorsCount()
                    - kept.getSensorsCount()
                    + entry.getSettingsCount()
                    - kept.getSettingsCount());
            if (kept.getSensorsCount() + kept.getSettingsCount() > 0) {
              next.addEntries(kept);
            }
          }
          List<StoredSensors.Held> held =
              next.getHeldList().stream()
                  .filter(one ->
                      !(headings.test(latest.answer().getHeadings(0))
                          && (station.isEmpty()
                              || latest.current().apply(one.getStation()).equals(station))))
                  .toList();
          removed.addAndGet(next.getHeldCount() - held.size());
          next.clearHeld().addAllHeld(held);
          return next.getEntriesCount() == 0
              ? StoredSensors.newBuilder()
                  .setReachesConsoles(next.getReachesConsoles())
                  .addAllHeld(held)
                  .build()
              : next.build();
        });
    return removed.get();
  }

  private synchronized void update(
      RecordedTable table, Function<RecordedTable, StoredSensors> change) {
    settings.update(
        RememberedAnswers.KIND,
        table.id(),
        stored -> {
          RememberedAnswer old =
              stored == null ? table.answer().toBuilder().clearRecords().build() : stored;
          StoredSensors records =
              change.apply(new RecordedTable(old, SensorCodec.read(old), table.current()));
          return orNone(withRecords(old, records));
        });
  }

  static @Nullable RememberedAnswer orNone(RememberedAnswer register) {
    return register.getRecords().isEmpty() && !RememberedAnswers.hasAnswers(register)
        ? null
        : register;
  }

  /** Refuses records that have grown past a limit. */
  private RememberedAnswer withRecords(RememberedAnswer old, StoredSensors records) {
    RememberedAnswer next = old.toBuilder().setRecords(records.toByteString()).build();
    if (next.getRecords().size() > old.getRecords().size()) {
      requireRoom(next, Stream.of(), Registers.VALUE_BYTES_MAX, "one table");
      requireRoom(
          next,
          tables(old.getNetwork()).stream().map(RecordedTable::answer),
          NETWORK_BYTES_MAX,
          "network '" + canonical.apply(old.getNetwork()) + "'");
      requireRoom(next, all.get().stream().map(Parsed::answer), BYTES_MAX, "the cluster");
    }
    return next;
  }

  private static void requireRoom(
      RememberedAnswer next, Stream<RememberedAnswer> stored, int bytesMax, String owner) {
    int others =
        stored
            .filter(one -> !one.getId().equals(next.getId()))
            .mapToInt(RememberedAnswer::getSerializedSize)
            .sum();
    if (others + next.getSerializedSize() > bytesMax) {
      throw ApiException.invalid(
          "the sensor records of %s would exceed %d KiB; remove some with 'mesohub sensors forget'"
              .formatted(owner, bytesMax >> 10));
    }
  }
}
