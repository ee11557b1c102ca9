package org.mesohub.input.ingest.session;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.settings.CuratedReading;
import org.mesohub.api.settings.PlacedRecords;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.api.settings.SensorStore;
import org.mesohub.format.Answers;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.Question;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecord.Basis;
import org.mesohub.format.SensorRecords.TableKey;
import org.mesohub.format.table.mapping.ColumnIdentity;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;
import org.mesohub.proto.v1.RememberedAnswer;

/**
 * The records that bear on one table of a put. A station follows its records while it has values of
 * them. Another station takes only what a person has settled, and only if it is new or already has
 * the column, so that no running series changes.
 */
final class TableRecall implements Recall {
  /** Subject of the setting for a table without a heading that has had several meanings. */
  static final String AMBIGUOUS = "#ambiguous";

  private static final int DAY_SECONDS = 86_400;

  final TableKey key;

  /** By their present ids. */
  final List<String> stations;

  /** The answer for exactly these headings; null for none. */
  final @Nullable RememberedAnswer answer;

  /** Whether the stations follow their own records. */
  final boolean isListed;

  /** Whether they have records, but have lost all values of them. */
  final boolean isFresh;

  /** The records of other stations that a new one takes. */
  final List<SensorRecord> borrowed = new ArrayList<>();

  /** The contradictions that were answered; gains those that the put answers. */
  final Set<String> confirmed = new LinkedHashSet<>();

  /** Whether the settings are those of other stations. */
  boolean borrowsSettings;

  /** What the table was last read by. */
  ColumnTable columns;

  private final Answers answers;
  private final boolean wantsReview;
  private final Consumer<TableRecall> onRead;
  private final List<SensorRecord> taken = new ArrayList<>();
  private final Map<String, String> settings = new TreeMap<>();
  private final PlacedRecords placed;
  private final Map<Integer, List<SensorRecord>> elsewhere = new TreeMap<>();

  /** What other stations have settled, and is only proposed. */
  private final List<SensorRecord> proposed = new ArrayList<>();

  /** The network's other tables. */
  private final List<RecordedTable> others;

  /** The headings that need no look, in lower case. */
  private final Set<String> reviewed;

  /**
   * @param station the one that the put gives; may be empty
   * @param onRead learns that {@link #columns} is complete
   */
  TableRecall(
      TableKey key,
      RememberedAnswers store,
      Answers answers,
      String station,
      boolean wantsReview,
      Consumer<TableRecall> onRead) {
    this.key = key;
    this.answers = answers;
    this.wantsReview = wantsReview;
    this.onRead = onRead;
    this.columns = new ColumnTable(key.headings());
    SensorStore records = store.records();
    RecordedTable table = records.continued(key).orElse(null);
    this.answer = store.find(key.network(), key.headings()).orElse(null);
    List<String> named =
        key.stations().stream().map(records.current(key.network())).distinct().toList();
    this.stations = table == null ? named : table.stationsOf(named);
    boolean lists = table != null && table.lists(stations);
    this.isListed = table != null && lists && table.probes(stations).anyMatch(this::isStored);
    this.isFresh = lists && !isListed;
    if (table != null) {
      take(table);
    }
    if (answer == null) {
      records.answered(key).ifPresent(similar -> continueAnswer(similar, station));
    } else {
      confirmed.addAll(answer.getConfirmedList());
    }
    this.placed =
        new PlacedRecords(
            new CuratedReading(key, table, taken, records.fields(key.network())),
            table == null ? key.headings() : table.answer().getHeadingsList(),
            key.headings(),
            this::isStored);
    String answerId = answer == null ? "" : answer.getId();
    this.others =
        records.tables(key.network()).stream()
            .filter(one -> !one.isField() && !one.id().equals(answerId))
            .filter(one ->
                table == null || !one.id().equals(table.id()) || one.answer().getLinesCount() > 0)
            .toList();
    this.reviewed =
        Stream.concat(
                table == null || isFresh || !borrowed.isEmpty()
                    ? Stream.empty()
                    : table.history(stations).stream().map(SensorRecord::heading),
                answer == null ? Stream.empty() : key.headings().stream())
            .map(name -> name.toLowerCase(Locale.ROOT))
            .collect(Collectors.toSet());
    if (table == null || !isListed || !table.hasHeadings(key.headings())) {
      others.stream().filter(other -> other.lists(stations)).forEach(this::compare);
    }
  }

  /** Finds the new headings that a person has explained in another table of the station. */
  private void compare(RecordedTable other) {
    List<String> theirs = other.answer().getHeadingsList();
    if (ColumnIdentity.POSITION.matcher(theirs.getFirst()).matches()
        || other.probes(stations).noneMatch(this::isStored)) {
      return;
    }
    Map<Integer, List<SensorRecord>> own = placed.byIndex();
    new PlacedRecords(curated(other), theirs, key.headings(), this::isStored)
        .byIndex()
        .forEach((index, records) -> {
          List<SensorRecord> said =
              records.stream()
                  .filter(
                      one -> one.basis().compareTo(Basis.ANSWERED) >= 0 && one.untimed() != null)
                  .filter(one -> isNew(one.heading()))
                  .toList();
          SensorRecord record = own.containsKey(index) ? own.get(index).getFirst() : null;
          if (record == null) {
            elsewhere.computeIfAbsent(index, any -> new ArrayList<>()).addAll(said);
          } else if (said.stream().anyMatch(one -> !one.variable().equals(record.variable()))
              && !placed.rivals().containsKey(index)) {
            placed.dispute(index, record, said);
          }
        });
  }

  private CuratedReading curated(RecordedTable other) {
    return new CuratedReading(
        key, other, other.sensors(stations), new FieldChanges(List.of(), other.current()));
  }

  /** Whether one of the stations has values in a column. */
  boolean isStored(Column column) {
    return stations.stream().anyMatch(station -> answers.isStored(key.network(), station, column));
  }

  private boolean isInNetwork(Column column) {
    return answers.isStored(key.network(), column);
  }

  private void take(RecordedTable table) {
    List<String> recorded = table.answer().getHeadingsList();
    List<String> owners = isListed ? stations : List.of();
    // A position without a heading says nothing about another station's file.
    boolean isSameTable = isListed && table.hasHeadings(key.headings());
    table
        .settings(owners)
        .forEach((subject, line) ->
            (isSameTable ? Optional.of(line) : ColumnIdentity.moved(line, recorded, key.headings()))
                .ifPresent(moved -> settings.put(subject, moved)));
    Stream<SensorRecord> settled =
        table.sensors(owners).stream()
            .filter(one -> one.basis().decides() && (isListed || one.basis() != Basis.DETECTED))
            .filter(one ->
                isSameTable
                    || !ColumnIdentity.isPositional(one.heading())
                    || ColumnIdentity.of(one.heading(), recorded).isPresent());
    if (isListed) {
      settled.filter(any -> !settings.containsKey(AMBIGUOUS)).forEach(taken::add);
      return;
    }
    boolean isNew = !isStored(Answers.ANY_COLUMN);
    // A table lists only so many stations, and the others follow it by their stored columns.
    if (!table.isFull() || !table.probes(List.of()).anyMatch(this::isStored)) {
      settings.keySet().removeIf(subject -> subject.equals("zone") || subject.startsWith("#"));
      if (!settings.isEmpty() && !(isNew && table.probes(List.of()).anyMatch(this::isInNetwork))) {
        settings.clear();
      }
    }
    borrowsSettings = !settings.isEmpty();
    settled.forEach(sensor -> {
      Column column = sensor.column();
      boolean isInNetwork = column != null && isInNetwork(column);
      if (column != null && isInNetwork && (isNew || isStored(column))) {
        taken.add(sensor);
        if (isNew) {
          borrowed.add(sensor);
        }
      } else if (isInNetwork || (column != null && !table.made().isEmpty())) {
        // A correction may have moved the column's values, but need not hold for this station.
        proposed.add(sensor);
      }
    });
  }

  /** Continues the series that an answer for similar headings has begun. */
  private void continueAnswer(RecordedTable similar, String station) {
    int before = taken.size();
    for (SensorRecord sensor : similar.answered()) {
      Column column = Objects.requireNonNull(sensor.column());
      if (taken.stream().noneMatch(sensor::hasHeadingOf)
          && (isStored(column) || isStored(column.withInterval(DAY_SECONDS)))) {
        taken.add(sensor);
      }
    }
    if (!isListed && taken.size() > before) {
      similar
          .remembered()
          .lastingSettings(any -> true)
          .forEach((subject, line) ->
              ColumnIdentity.moved(line, similar.answer().getHeadingsList(), key.headings())
                  .ifPresent(moved -> settings.putIfAbsent(subject, moved)));
    }
    similar.zone(station).ifPresent(zone -> settings.putIfAbsent("zone", "zone : " + zone));
  }

  @Override
  public List<SensorRecord> sensors() {
    return placed.sensors();
  }

  @Override
  public Map<String, String> settings() {
    return settings;
  }

  @Override
  public Map<Integer, List<SensorRecord>> rivals() {
    return placed.rivals();
  }

  @Override
  public Map<Integer, List<SensorRecord>> elsewhere() {
    return elsewhere;
  }

  @Override
  public FieldChanges changes() {
    return placed.changes();
  }

  @Override
  public boolean wantsReview() {
    return wantsReview;
  }

  @Override
  public boolean isNew(String heading) {
    return !reviewed.contains(heading.toLowerCase(Locale.ROOT));
  }

  @Override
  public void readBy(ColumnTable table) {
    columns = table;
    onRead.accept(this);
  }

  @Override
  public boolean reopens(Question contradiction) {
    // A contradiction is identified by the readings that it offers.
    String kind =
        contradiction.column()
            + ": "
            + contradiction.choices().stream().map(Question.Choice::value).sorted().toList();
    if (columns.settles(contradiction.column(), ColumnOrigin::isSender)) {
      confirmed.add(kind);
    }
    return !confirmed.contains(kind)
        && columns.settles(contradiction.column(), ColumnOrigin.REMEMBERED::equals);
  }

  @Override
  public List<String> related(String heading, String reference, boolean isOpen) {
    Stream<String> answered =
        others.stream()
            .filter(other -> other.answer().getLinesCount() > 0)
            .flatMap(other ->
                ColumnIdentity.spelledAlike(
                    heading, key.headings(), other.answer().getHeadingsList())
                    .map(theirs -> other.remembered().linesOf(theirs, reference))
                    .stream())
            .filter(lines -> !lines.isEmpty());
    Stream<SensorRecord> recorded =
        !isOpen
            ? Stream.empty()
            : Stream.concat(
                proposed.stream(),
                others.stream().filter(other -> other.lists(stations)).flatMap(this::settled));
    return Stream.concat(
            answered,
            recorded
                .filter(one ->
                    one.heading().equalsIgnoreCase(heading)
                        && one.unitCell()
                            .equals(ColumnIdentity.unitCell(one.heading(), key.headings()))
                        && !one.isName())
                .map(one -> Target.lines(one, reference)))
        .distinct()
        .toList();
  }

  /** What a person has said about the headings of another table of the station. */
  private Stream<SensorRecord> settled(RecordedTable other) {
    return curated(other).sensors().stream()
        .filter(one ->
            one.basis().compareTo(Basis.ASSUMED) >= 0
                && one.untimed() != null
                && !ColumnIdentity.isPositional(one.heading()));
  }
}
