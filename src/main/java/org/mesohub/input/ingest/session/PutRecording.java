package org.mesohub.input.ingest.session;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.SensorStore;
import org.mesohub.api.settings.TableRecording;
import org.mesohub.format.ColumnText;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecord.Basis;
import org.mesohub.format.TableSensors;
import org.mesohub.format.table.mapping.ColumnIdentity;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.format.table.mapping.GivenUnits;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.query.local.ApiErrors;

/**
 * Records one table of a put, and says which records it was read by.
 *
 * @param stations those of all its rows, as they name them
 */
record PutRecording(
    SensorStore store,
    PutOptions options,
    TableRecall recall,
    TableSensors table,
    Set<String> stations) {
  private static final int NAMED_MAX = 12;

  /** Blocks. A failure is a warning, because the rows are stored. */
  List<Notice> run(PutOutcome outcome, boolean hasMeanings) {
    List<String> headings = table.table().headings();
    Map<String, String> settings =
        recall.columns.lastingSettings(origin -> origin != ColumnOrigin.RECORD);
    Map<String, String> recalled = new TreeMap<>(recall.settings());
    recalled.keySet().removeIf(subject -> subject.startsWith("#") || settings.containsKey(subject));
    List<Notice> notices = used(recalled.values());
    Optional<RecordedTable> recorded = store.continued(recall.key);
    if (recorded
        .filter(one -> recall.stations.stream().anyMatch(one::joinsDifferentRecords))
        .isPresent()) {
      notices.add(PutCode.RECORDS_JOINED.of());
    }
    List<SensorRecord> sensors = table.sensors();
    if (!table.table().profile().isEmpty()) {
      // A profile defines its columns, and only the sender can tell its tables' stations apart.
      if (recall.stations.contains("")
          || (settings.isEmpty()
              && table.settings().isEmpty()
              && !recall.isListed
              && sensors.stream().noneMatch(one -> one.basis().decides()))) {
        return notices;
      }
    }
    // With other headings, the put may begin a table of its own.
    boolean mayDepart = recorded.filter(one -> !one.hasHeadings(headings)).isPresent();
    if (!recall.isListed || mayDepart) {
      recalled.forEach(settings::putIfAbsent);
    }
    if (recall.isListed && mayDepart) {
      Stream.of(Recall.DATE_ORDER, Recall.ENCODING)
          .filter(recall.settings()::containsKey)
          .forEach(subject -> settings.put(subject, recall.settings().get(subject)));
    }
    settings.putAll(table.settings());
    if (isAmbiguous()) {
      settings.put(TableRecall.AMBIGUOUS, "yes");
    }
    List<String> further =
        stations.stream()
            .map(store.current(table.table().network()))
            .distinct()
            .filter(id -> !recall.stations.contains(id))
            .toList();
    var put =
        new TableRecording.Put(
            table.table(),
            PutAnswers.revertibleId(outcome),
            options.source(),
            recall.stations,
            further,
            outcome.stations() > recall.stations.size() + further.size(),
            sensors,
            settings,
            recall.isFresh,
            options.answering().remember(),
            hasMeanings,
            recall::isStored);
    notices.addAll(overruled(sensors));
    try {
      notices.addAll(store.record(put, options.dryRun() || !outcome.takenBy().isEmpty()));
    } catch (RuntimeException e) {
      ApiException failure = ApiErrors.toApi(e);
      // A later put can repeat a detection once every member responds, but not a given unit.
      if (failure.reason() != ApiException.Reason.UNAVAILABLE
          || settings.containsKey(GivenUnits.KEY)
          || sensors.stream().anyMatch(one -> one.basis().compareTo(Basis.ASSUMED) >= 0)) {
        notices.add(
            Notice.warning(
                "the rows are stored, but their sensors could not be recorded, so later files may be read differently: "
                    + failure.getMessage()));
      }
    }
    if (settings.containsKey(TableRecall.AMBIGUOUS)) {
      notices.removeIf(one -> one.code() == PutCode.RECORD_DIFFERS);
      notices.add(
          Notice.note(
              "the station has several tables of this shape without a heading, so give the columns with each file"));
    }
    return notices;
  }

  /** Whether a column without a heading has another variable than in the station's other files. */
  private boolean isAmbiguous() {
    return recall.isListed
        && !options.answering().remember()
        && ColumnIdentity.POSITION.matcher(table.table().headings().getFirst()).matches()
        && (recall.settings().containsKey(TableRecall.AMBIGUOUS)
            || table.sensors().stream()
                .anyMatch(read ->
                    recall.sensors().stream()
                        .anyMatch(old ->
                            old.hasHeadingOf(read) && !old.variable().equals(read.variable()))));
  }

  /** A put never replaces what a curator has said, nor a mark. */
  private List<Notice> overruled(List<SensorRecord> read) {
    return read.stream()
        .flatMap(one ->
            recall.sensors().stream()
                .filter(set ->
                    (set.basis() == Basis.SET || set.isMarked())
                        && set.hasHeadingOf(one)
                        && !set.agreesWith(one))
                .map(set ->
                    PutCode.CORRECTION_STAYS.of(
                        one.heading(), ColumnText.everyday(one), ColumnText.everyday(set))))
        .toList();
  }

  private List<Notice> used(Collection<String> settings) {
    boolean areBorrowed = recall.borrowsSettings;
    List<String> own = new ArrayList<>(areBorrowed ? List.of() : settings);
    List<String> borrowed = new ArrayList<>(areBorrowed ? settings : List.of());
    for (SensorRecord sensor : table.recalled()) {
      if ((sensor.basis() != Basis.DETECTED || sensor.isScaled())
          && recall.sensors().stream().anyMatch(sensor::agreesWith)) {
        (recall.borrowed.stream().anyMatch(sensor::agreesWith) ? borrowed : own)
            .add("'" + sensor.heading() + "' as " + ColumnText.everyday(sensor));
      }
    }
    List<Notice> notices = new ArrayList<>();
    if (!own.isEmpty()) {
      notices.add(PutCode.RECORD_USED.of(some(own)));
    }
    if (!borrowed.isEmpty()) {
      notices.add(PutCode.RECORD_BORROWED.of(some(borrowed)));
    }
    return notices;
  }

  private static String some(List<String> readings) {
    return String.join("; ", readings.subList(0, Math.min(NAMED_MAX, readings.size())))
        + (readings.size() > NAMED_MAX ? "; and " + (readings.size() - NAMED_MAX) + " more" : "");
  }
}
