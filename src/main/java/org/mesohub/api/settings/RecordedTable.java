package org.mesohub.api.settings;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecords.TableKey;
import org.mesohub.format.TableSensors;
import org.mesohub.format.table.mapping.ColumnIdentity;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.StoredSensors;
import org.mesohub.proto.v1.RememberedAnswer;

/**
 * The sensor records of one table of a network, or of one field of its senders. A station's own
 * entries go before the network's, and a later entry before an earlier one. Immutable.
 *
 * @param current the present id of a station
 */
public record RecordedTable(
    RememberedAnswer answer, StoredSensors stored, UnaryOperator<String> current) {
  /** Further stations follow the records by their stored columns. */
  static final int STATIONS_MAX = TableSensors.STATIONS_MAX;

  /**
   * Begins the subject that lists, each after "=", the sources that had a factor of their own for a
   * heading, if their values were stored without meanings.
   */
  static final String OWN_FACTOR = "#factor ";

  static final String ANY_SOURCE = "*";

  private static final int PROBES_MAX = 32;

  /** A heading that has nothing of a mapping's syntax. */
  private static final Pattern NAMEABLE = Pattern.compile("[^*+|:=?\\p{Cntrl}]+");

  /**
   * What a curator has said.
   *
   * @param stored what is known of its making
   */
  public record Made(FieldChanges.Change change, StoredSensors.Change stored) {}

  /** Release 0.5.0 named the columns of a profile by position if their headings take two lines. */
  public RecordedTable {
    if (!stored.getProfile().isEmpty()
        && stored.getEntriesList().stream()
            .flatMap(entry -> entry.getSensorsList().stream())
            .anyMatch(one -> !heading(answer, one.getHeading()).equals(one.getHeading()))) {
      StoredSensors.Builder named = stored.toBuilder();
      named.getEntriesBuilderList().forEach(entry -> nameColumns(answer, entry));
      named.getReplacedBuilderList().stream()
          .filter(StoredSensors.Replaced.Builder::hasRecords)
          .forEach(replaced -> nameColumns(answer, replaced.getRecordsBuilder()));
      stored = named.build();
    }
  }

  private static void nameColumns(RememberedAnswer table, StoredSensors.Entry.Builder entry) {
    entry.getSensorsBuilderList().forEach(one -> one.setHeading(heading(table, one.getHeading())));
    Map.copyOf(entry.getSettingsMap())
        .forEach((subject, value) -> {
          if (subject.startsWith(OWN_FACTOR)) {
            String reference = subject.substring(OWN_FACTOR.length());
            entry
                .removeSettings(subject)
                .putSettings(OWN_FACTOR + heading(table, reference), value);
          }
        });
  }

  /**
   * The heading at a position such as {@code $3}, if no other column has it; else the reference.
   */
  public String heading(String reference) {
    return heading(answer, reference);
  }

  private static String heading(RememberedAnswer table, String reference) {
    if (!reference.startsWith("$") || !ColumnIdentity.POSITION.matcher(reference).matches()) {
      return reference;
    }
    int index = Integer.parseInt(reference.substring(1)) - 1;
    String name = index < table.getHeadingsCount() ? table.getHeadings(index) : "";
    return NAMEABLE.matcher(name).matches()
            && table.getHeadingsList().stream().filter(name::equalsIgnoreCase).count() == 1
        ? name
        : reference;
  }

  public String id() {
    return answer.getId();
  }

  /** What is remembered for exactly these headings. */
  public ColumnTable remembered() {
    return new ColumnTable(answer.getHeadingsList())
        .write(ColumnOrigin.REMEMBERED, String.join("\n", answer.getLinesList()));
  }

  /** The variables that are {@link #remembered} by heading, as records. */
  public List<SensorRecord> answered() {
    List<String> headings = answer.getHeadingsList();
    ColumnMapping mapping = remembered().mapping();
    return mapping.targets().stream()
        .filter(one -> headings.stream().anyMatch(one.reference()::equalsIgnoreCase))
        .filter(one -> !ColumnIdentity.POSITION.matcher(one.reference()).matches())
        .map(one ->
            new SensorRecord(
                one.reference(),
                ColumnIdentity.unitCell(one.reference(), headings),
                false,
                one.column(),
                mapping.scales().getOrDefault(one.reference(), BigDecimal.ONE),
                0,
                SensorRecord.Basis.ANSWERED,
                false,
                null))
        .toList();
  }

  /** The zone that is remembered for a station, by its present and former ids. */
  public Optional<String> zone(String station) {
    var zones = new HashMap<>(answer.getZonesMap());
    zones
        .keySet()
        .removeIf(id -> station.isEmpty() || !current.apply(id).equals(current.apply(station)));
    // Stations that were joined may disagree.
    return Set.copyOf(zones.values()).size() == 1
        ? zones.values().stream().findFirst()
        : Optional.ofNullable(zones.get(station));
  }

  /**
   * The stations of a file, as far as they are known before it is read. If only the records say
   * which column names them, they are taken to be those of the earlier files.
   */
  public List<String> stationsOf(List<String> named) {
    List<String> listed =
        stored.getStationsList().stream().map(current).limit(TableKey.STATIONS_MAX).toList();
    return named.equals(List.of("")) && !lists(named) && settings(listed).containsKey("station")
        ? listed
        : named;
  }

  public boolean isField() {
    return answer.getHeadingsCount() == 1;
  }

  /** Whether the columns of a table are in the recorded positions. */
  public boolean hasHeadings(List<String> headings) {
    return answer.getHeadingsList().equals(headings);
  }

  /** How many of all headings of two tables both have, from 0 to 1. Positions must be equal. */
  double share(List<String> headings) {
    if (hasHeadings(headings) || ColumnIdentity.POSITION.matcher(headings.get(0)).matches()) {
      return hasHeadings(headings) ? 1 : 0;
    }
    Set<String> theirs = folded(headings);
    Set<String> all = folded(answer.getHeadingsList());
    Set<String> further = folded(stored.getFurtherHeadingsList());
    long shared =
        theirs.stream().filter(name -> all.contains(name) || further.contains(name)).count();
    all.addAll(theirs);
    return (double) shared / all.size();
  }

  static Set<String> folded(List<String> headings) {
    return headings.stream()
        .map(ColumnIdentity::name)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Whether it is recorded where one of some stations differs from the network. */
  public boolean lists(List<String> stations) {
    return includes(stored.getStationsList(), stations)
        || stored.getEntriesList().stream()
            .anyMatch(entry -> !entry.hasChange() && isOwn(entry, stations));
  }

  public boolean isFull() {
    return stored.getStationsCount() >= STATIONS_MAX;
  }

  /** Whether a station may have rows of this table. */
  public boolean mayHave(String station) {
    return isField()
        || stored.getHasUnlisted()
        || isFull()
        || stored.getStationsList().contains("")
        || lists(List.of(station));
  }

  boolean isOwn(StoredSensors.Entry entry, List<String> stations) {
    return includes(entry.getStationsList(), stations);
  }

  private boolean includes(List<String> recorded, List<String> stations) {
    return recorded.stream().map(current).anyMatch(stations::contains);
  }

  /** The entries of puts that apply to some stations: the network's, then their own. */
  private Stream<StoredSensors.Entry> ofPuts(List<String> stations) {
    List<StoredSensors.Entry> all =
        stored.getEntriesList().stream().filter(entry -> !entry.hasChange()).toList();
    return Stream.concat(
        all.stream().filter(entry -> entry.getStationsCount() == 0),
        all.stream().filter(entry -> isOwn(entry, stations)));
  }

  /** Every reading that puts have recorded for some stations, in rising precedence. */
  public List<SensorRecord> history(List<String> stations) {
    return ofPuts(stations)
        .flatMap(entry -> entry.getSensorsList().stream())
        .map(SensorCodec::read)
        .toList();
  }

  /**
   * The columns by which to tell whether some stations have values of this table: the first that
   * are recorded, settled ones before others, and those that curators have set.
   */
  public Stream<Column> probes(List<String> stations) {
    return Stream.concat(
            history(stations).stream()
                .sorted(Comparator.comparing(one -> !one.basis().decides()))
                .limit(PROBES_MAX),
            made().stream().map(one -> one.change().sensor()))
        .flatMap(one -> Stream.ofNullable(one.column()));
  }

  /** The readings of a heading that some stations' values may have been stored by. */
  public List<SensorRecord> history(SensorRecord heading, List<String> stations) {
    List<SensorRecord> own =
        ofPuts(stations)
            .filter(entry -> entry.getStationsCount() > 0)
            .flatMap(entry -> entry.getSensorsList().stream())
            .map(SensorCodec::read)
            .filter(heading::hasHeadingOf)
            .toList();
    List<SensorRecord> shared = history(List.of()).stream().filter(heading::hasHeadingOf).toList();
    // A station that has settled a heading for itself may have earlier values under its own name.
    return Stream.concat(
            shared.stream()
                .filter(one ->
                    own.isEmpty()
                        || !one.basis().decides()
                        || own.stream().anyMatch(one::agreesWith)),
            own.stream())
        .toList();
  }

  /** For each heading, the last reading that puts have recorded for some stations. */
  public List<SensorRecord> sensors(List<String> stations) {
    Map<List<String>, SensorRecord> last = new LinkedHashMap<>();
    history(stations).forEach(one -> last.put(identity(one), one));
    return List.copyOf(last.values());
  }

  static List<String> identity(SensorRecord sensor) {
    return List.of(
        sensor.heading().toLowerCase(Locale.ROOT), sensor.unitCell().toLowerCase(Locale.ROOT));
  }

  /** See {@link Recall#settings}. */
  public Map<String, String> settings(List<String> stations) {
    Map<String, String> all = new TreeMap<>();
    ofPuts(stations).forEach(entry -> all.putAll(entry.getSettingsMap()));
    all.values().removeIf(String::isEmpty);
    return all;
  }

  /** A station's setting if it has that, else the last one of any station; null for none. */
  public @Nullable String latestSetting(String subject, String station) {
    String own = station.isEmpty() ? null : settings(List.of(station)).get(subject);
    return own != null
        ? own
        : stored.getEntriesList().reversed().stream()
            .map(entry -> entry.getSettingsOrDefault(subject, ""))
            .filter(value -> !value.isEmpty())
            .findFirst()
            .orElse(null);
  }

  /**
   * By present id, the zone in which each station's rows were read; empty for UTC and for none. An
   * empty id stands for the stations that are not listed.
   */
  Map<String, String> localZones() {
    String shared = "";
    var own = new HashMap<String, String>();
    answer.getZonesMap().forEach((id, zone) -> own.put(current.apply(id), zone));
    for (StoredSensors.Entry entry : stored.getEntriesList()) {
      if (!entry.hasChange() && entry.containsSettings("zone")) {
        String zone = entry.getSettingsOrThrow("zone").replaceFirst("^[^:=]*[:=]", "").strip();
        shared = entry.getStationsCount() == 0 ? zone : shared;
        entry.getStationsList().forEach(id -> own.put(current.apply(id), zone));
      }
    }
    for (String id : stored.getStationsList()) {
      own.putIfAbsent(current.apply(id), shared);
    }
    if (isFull() || stored.getHasUnlisted()) {
      own.putIfAbsent("", shared);
    }
    own.replaceAll((id, name) ->
        name.isEmpty()
            ? ""
            : TimeExpression.zone(name)
                .filter(zone -> !zone.normalized().equals(ZoneOffset.UTC))
                .map(ZoneId::getId)
                .orElse(""));
    return own;
  }

  /** The readings in which stations differ from the network, for all times. */
  public List<FieldChanges.Change> differences() {
    return stored.getEntriesList().stream()
        .filter(entry -> !entry.hasChange() && entry.getStationsCount() > 0)
        .flatMap(entry -> changes(entry, TimeRange.ALL))
        .toList();
  }

  /** What curators have said and not undone, oldest first. */
  public List<Made> made() {
    return made(change -> !change.getUndone());
  }

  /** Some of all that curators have said, oldest first. */
  public List<Made> made(Predicate<StoredSensors.Change> wanted) {
    return stored.getEntriesList().stream()
        .filter(entry -> entry.hasChange() && wanted.test(entry.getChange()))
        .flatMap(entry ->
            changes(
                    entry,
                    new TimeRange(entry.getChange().getFromUs(), entry.getChange().getToUs()))
                .map(change -> new Made(change, entry.getChange())))
        .toList();
  }

  /**
   * The meanings that curators have given to a heading of a station at any time, also undone ones.
   *
   * @param ofBareValues whether to list only those that values without stored meanings may have
   */
  public List<SensorRecord> given(SensorRecord heading, String station, boolean ofBareValues) {
    return stored.getEntriesList().stream()
        .filter(entry ->
            entry.hasChange() && !(ofBareValues && entry.getChange().getIsStoredWithValues()))
        .filter(entry -> entry.getStationsCount() == 0 || isOwn(entry, List.of(station)))
        .sorted(Comparator.comparing(entry -> !entry.getChange().getUndone()))
        .flatMap(entry -> entry.getSensorsList().stream())
        .map(SensorCodec::read)
        .filter(heading::hasHeadingOf)
        .toList();
  }

  /** As {@link #made}, after the settled readings of stations, which the network's leave alone. */
  public FieldChanges changes() {
    List<FieldChanges.Change> made = made().stream().map(Made::change).toList();
    List<FieldChanges.Change> own =
        made.isEmpty()
            ? List.of()
            : differences().stream()
                .filter(one ->
                    one.sensor().basis().decides()
                        && made.stream()
                            .anyMatch(change -> change.sensor().hasHeadingOf(one.sensor())))
                .toList();
    return new FieldChanges(own, current).plus(made);
  }

  private Stream<FieldChanges.Change> changes(StoredSensors.Entry entry, TimeRange period) {
    Stream<String> stations =
        entry.getStationsCount() == 0
            ? Stream.of("")
            : entry.getStationsList().stream().filter(id -> !id.isEmpty()).map(current);
    return stations.flatMap(id ->
        entry.getSensorsList().stream()
            .map(one -> new FieldChanges.Change(id, period, SensorCodec.read(one))));
  }

  /** The ids of the puts that have corrected the values of some stations, and are in force. */
  public Stream<String> corrections(List<String> stations) {
    return stored.getEntriesList().stream()
        .filter(entry -> entry.getStationsCount() == 0 || isOwn(entry, stations))
        .map(StoredSensors.Entry::getChange)
        .filter(change -> !change.getUndone() && !change.getPutId().isEmpty())
        .map(StoredSensors.Change::getPutId);
  }

  /** Whether a source may have been put with another factor for a heading than its record has. */
  public boolean hadOwnFactor(String station, String heading, String source) {
    return stored.getEntriesList().stream()
        .filter(entry -> isOwn(entry, List.of(station, "")))
        .map(entry -> entry.getSettingsOrDefault(OWN_FACTOR + heading, ""))
        .flatMap(String::lines)
        .anyMatch(name -> name.equals(ANY_SOURCE) || name.equals("=" + source));
  }

  /** Whether a station has been joined from ids of which one differs from the network's records. */
  public boolean joinsDifferentRecords(String station) {
    return stored.getStationsList().stream()
                .filter(id -> current.apply(id).equals(station))
                .distinct()
                .count()
            > 1
        && stored.getEntriesList().stream()
            .anyMatch(entry ->
                !entry.hasChange()
                    && isOwn(entry, List.of(station))
                    && (entry.getSensorsCount() > 0 || differsInSettings(entry)));
  }

  private boolean differsInSettings(StoredSensors.Entry entry) {
    Map<String, String> usual = settings(List.of());
    return entry.getSettingsMap().entrySet().stream()
        .anyMatch(one ->
            !one.getKey().startsWith("#")
                && !one.getValue().equals(usual.getOrDefault(one.getKey(), "")));
  }
}
