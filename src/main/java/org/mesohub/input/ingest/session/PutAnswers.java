package org.mesohub.input.ingest.session;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.format.Answers;
import org.mesohub.format.ColumnWriters;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecords;
import org.mesohub.format.TableSensors;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.table.mapping.GivenUnits;
import org.mesohub.format.table.mapping.MappingLine;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.input.ingest.buffer.PutCollector;
import org.mesohub.input.ingest.commit.EarlierReading;
import org.mesohub.input.ingest.station.FileNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.proto.internal.v1.StoredSensors;
import org.mesohub.proto.v1.RememberedAnswer;
import org.mesohub.query.local.ApiErrors;

/**
 * Gives a put the records and answers within its scope, and stores its own. One thread at a time.
 */
@Internal
public final class PutAnswers {
  private static final int TABLES_MAX = 100;
  private static final int RECALLS_MAX = 1_000;

  private record Table(String network, List<String> headings) {}

  private final RememberedAnswers store;
  private final PutOptions options;
  private final PutCollector collector;
  private final FileNames names;

  /** Those whose answers the put is to remember. */
  private final Map<Table, TableRecall> tables = new LinkedHashMap<>();

  private final Map<SensorRecords.TableKey, TableRecall> recalls = new HashMap<>();

  /** Whether a reader has asked for answers, and so has used those for every table. */
  private boolean wasAsked;

  public PutAnswers(
      RememberedAnswers store, PutOptions options, PutCollector collector, FileNames names) {
    this.names = names;
    this.store = store;
    this.options = options;
    this.collector = collector;
  }

  /** The put's view of the node's answers. */
  public Answers within(Answers all) {
    NetworkScope scope = options.scope();
    return all.withLines(
            ColumnOrigin.REMEMBERED,
            (network, headings) -> store.permits(scope, network) ? lines(network, headings) : "")
        .withStored(
            (of, column) -> store.permits(scope, of.network()) && all.stored().test(of, column))
        .withValues((of, column, micros) ->
            store.permits(scope, of.network())
                ? all.values().before(of, column, micros)
                : List.of())
        .withRecords(
            new SensorRecords() {
              @Override
              public Recall table(TableKey key) {
                return key.headings().size() > 1 && store.permits(scope, key.network())
                    ? recalled(key, all)
                    : Recall.NONE;
              }

              @Override
              public @Nullable Charset encoding(String network, byte[] head) {
                return recordedEncoding(network, head);
              }

              @Override
              public FieldChanges fields(String network) {
                return store.permits(scope, network)
                    ? all.records().fields(network)
                    : FieldChanges.NONE;
              }
            })
        .withWriters(network ->
            store.permits(scope, network) && !options.dryRun()
                ? all.writers().apply(network)
                : new ColumnWriters());
  }

  private @Nullable Charset recordedEncoding(String network, byte[] head) {
    var recorded =
        new RecordedEncoding(
            store.records(),
            name -> store.permits(options.scope(), name),
            network,
            options.hints().settings().station());
    Charset found = recorded.of(head).orElse(null);
    if (found != null) {
      collector.note(PutCode.ENCODING_REMEMBERED.of(found.name()));
    }
    return found;
  }

  private String lines(String network, List<String> headings) {
    wasAsked = true;
    RememberedAnswer answer = store.find(network, headings).orElse(null);
    if (answer == null) {
      return store.lines(network, headings);
    }
    if (headings.size() == 1) {
      collector.note(PutCode.ANSWER_USED.of(answer.getId()));
    }
    String zone =
        new RecordedTable(
                answer, StoredSensors.getDefaultInstance(), store.records().current(network))
            .zone(station())
            .map(id -> "\nzone : " + id)
            .orElse("");
    return String.join("\n", answer.getLinesList()) + zone;
  }

  private String station() {
    return options.hints().settings().station();
  }

  private TableRecall recalled(SensorRecords.TableKey key, Answers all) {
    TableRecall recall = recalls.get(key);
    if (recall == null) {
      recall =
          new TableRecall(key, store, all, station(), options.answering().review(), this::read);
      if (recalls.size() < RECALLS_MAX) {
        recalls.put(key, recall);
      }
    }
    return recall;
  }

  /** Says how much of its remembered answer a table is read by. */
  private void read(TableRecall recall) {
    if (options.answering().remember() && tables.size() <= TABLES_MAX) {
      tables.put(new Table(recall.key.network(), recall.key.headings()), recall);
    }
    ColumnTable columns = recall.columns;
    if (recall.answer != null
        && columns.entries().anyMatch(one -> one.origin() == ColumnOrigin.REMEMBERED)) {
      collector.note(PutCode.ANSWER_USED.of(recall.answer.getId()));
    }
    columns
        .replaced()
        .filter(one -> one.origin() == ColumnOrigin.REMEMBERED && one.line().kind().equals("scale"))
        .map(ColumnTable.Entry::line)
        .filter(line -> columns.entries().noneMatch(one -> one.line().text().equals(line.text())))
        .filter(line -> !columns.settles(line.columns().getFirst(), ColumnOrigin.CURATOR::equals))
        .forEach(line ->
            collector.warn(
                "the remembered '%s' was not applied, because the put has its own line for that column; add it if it still holds"
                    .formatted(line.text())));
  }

  /**
   * Whether a later correction has moved the values of a put, so that its reading is no longer
   * stored.
   */
  boolean isCorrected(EarlierReading put) {
    // Put ids ascend with time.
    return recalls.values().stream()
        .anyMatch(recall ->
            store.records().continued(recall.key).stream()
                .flatMap(table -> table.corrections(recall.stations))
                .anyMatch(id -> id.compareTo(put.putId()) > 0));
  }

  /** Whether {@link #finish} has anything to do. */
  boolean isNeeded() {
    return options.answering().remember()
        || !options.answering().given().isEmpty()
        || !collector.sensors().isEmpty()
        || !collector.names().isEmpty()
        || !store.records().unrecorded(collector.held()).isEmpty();
  }

  /**
   * Records how a committed put has read its tables, and adds the result to its findings. A dry run
   * only gets the findings. Blocks.
   *
   * @param networks those that the put had rows of
   */
  PutFindings finish(Set<String> networks, PutOutcome outcome) {
    PutFindings findings = outcome.findings();
    if (!wasAsked && options.answering().given().containsKey(List.of())) {
      findings =
          findings.with(
              PutCode.ANSWERS_NOT_APPLIED
                  .of()
                  .forCommands(
                      "--column and --units were not applied, because the format or the mapping defines the columns; correct stored values with 'mesohub sensors set'"));
    }
    for (TableSensors table : collector.sensors()) {
      TableRecall recall = recalls.get(table.table());
      if (recall != null
          && !networks.isEmpty()
          && store.permits(NetworkScope.of(networks), recall.key.network())) {
        for (Notice notice :
            new PutRecording(
                    store.records(), options, recall, table, collector.stationsOf(table.table()))
                .run(outcome, collector.storesMeanings())) {
          findings = findings.with(notice);
        }
      }
    }
    if (!options.dryRun() && outcome.takenBy().isEmpty() && !networks.isEmpty()) {
      findings = hold(NetworkScope.of(networks), findings);
    }
    if (outcome.commit() > 0 && !outcome.replayed() && !collector.names().isEmpty()) {
      findings = name(networks, outcome.putId(), findings);
    }
    return options.answering().remember() && !options.dryRun()
        ? remember(networks, revertibleId(outcome), findings)
        : findings;
  }

  /** Empty for a put that has made no commit. */
  static String revertibleId(PutOutcome outcome) {
    return outcome.stored() + outcome.corrected() > 0 ? outcome.putId() : "";
  }

  private PutFindings hold(NetworkScope written, PutFindings findings) {
    try {
      store.records().unrecorded(collector.held()).stream()
          .filter(field -> store.permits(written, field.station().network()))
          .forEach(store.records()::hold);
      return findings;
    } catch (RuntimeException e) {
      return findings.with(
          Notice.warning(
              "the rows are stored, but it could not be recorded that unchanged values hold: "
                  + ApiErrors.toApi(e).getMessage()));
    }
  }

  private PutFindings name(Set<String> networks, String putId, PutFindings findings) {
    Map<StationKey, String> stored = new HashMap<>(collector.names());
    stored.keySet().removeIf(key -> !networks.contains(key.network()));
    try {
      int named = names.store(stored, putId, options.principal());
      return named == 0
          ? findings
          : findings.with(
              PutCode.STATIONS_NAMED.of(named + (named == 1 ? " station" : " stations")));
    } catch (RuntimeException e) {
      return findings.with(
          Notice.warning(
              "the rows are stored, but not the names of their stations: "
                  + ApiErrors.toApi(e).getMessage()));
    }
  }

  private PutFindings remember(Set<String> networks, String putId, PutFindings findings) {
    if (tables.size() > TABLES_MAX) {
      return findings.with(
          Notice.warning(
              "nothing was remembered: the input has over %d kinds of table; put it in parts"
                  .formatted(TABLES_MAX)));
    }
    tables
        .keySet()
        .removeIf(
            one -> networks.isEmpty() || !store.permits(NetworkScope.of(networks), one.network));
    if (tables.isEmpty()) {
      return findings.with(PutCode.NOTHING_TO_REMEMBER.of());
    }
    for (TableRecall table : tables.values()) {
      try {
        findings = remember(table, putId, findings);
      } catch (RuntimeException e) {
        findings =
            findings.with(
                Notice.warning(
                    "the rows are stored, but their answers could not be remembered: "
                        + ApiErrors.toApi(e).getMessage()));
      }
    }
    return findings;
  }

  private PutFindings remember(TableRecall recall, String putId, PutFindings findings) {
    var table = new Table(recall.key.network(), recall.key.headings());
    String station = station();
    boolean isZoneComplete = recall.columns.isZoneComplete();
    Map<String, String> zones = Map.of();
    var kept = new ArrayList<String>();
    for (MappingLine line :
        recall.columns.entries().filter(this::isToRemember).map(ColumnTable.Entry::line).toList()) {
      boolean isZone = line.key().equals("zone") && isZoneComplete;
      if (line.isReusable()) {
        kept.add(line.text());
      } else if (GivenUnits.isLine(line) && !line.columns().isEmpty()) {
        kept.addAll(readingOf(line.columns().getFirst(), recall));
      } else if (isZone && !station.isEmpty()) {
        zones = Map.of(station, line.value());
      } else if (!isZone && !GivenUnits.isLine(line) && !line.key().equals("encoding")) {
        findings = findings.with(PutCode.LINE_NOT_REMEMBERED.of(line.text()));
      }
    }
    if (kept.isEmpty() && zones.isEmpty()) {
      return findings.with(Notice.note("the put had no new answers to remember"));
    }
    var replaced = new ArrayList<>(store.lines(table.network, table.headings).lines().toList());
    String id =
        store.add(
            table.network, table.headings, String.join("\n", kept), zones, recall.confirmed, putId);
    replaced.removeAll(store.lines(table.network, table.headings).lines().toList());
    if (!replaced.isEmpty()) {
      findings = findings.with(PutCode.ANSWER_REPLACED.of(id, String.join("' and '", replaced)));
    }
    return findings.with(
        PutCode.ANSWERS_REMEMBERED
            .of(table.network)
            .forCommands(
                "remembered for table %s of network '%s'%s; 'mesohub sensors list' shows it"
                    .formatted(
                        id,
                        table.network,
                        zones.isEmpty() ? "" : "; the zone only with --station " + station)));
  }

  /** The lines for a column of which the put gave only the unit. */
  private List<String> readingOf(String reference, TableRecall recall) {
    return collector.sensors().stream()
        .filter(read -> read.table().equals(recall.key))
        .limit(1)
        .flatMap(read -> read.sensors().stream())
        .filter(one -> one.heading().equalsIgnoreCase(reference) && one.basis().decides())
        .map(one -> Target.lines(one, reference))
        .toList();
  }

  /** What the put says, and what an earlier one has accepted, so that this one had no proposal. */
  private boolean isToRemember(ColumnTable.Entry entry) {
    SensorRecord record = entry.record();
    return !entry.origin().isEarlier()
        || (record != null
            && record.basis() == SensorRecord.Basis.ASSUMED
            && options.answering().mode() == Answers.Mode.ACCEPT);
  }
}
