package org.mesohub.input.ingest.session;

import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.settings.AnswerLines;
import org.mesohub.api.settings.CuratedReading;
import org.mesohub.api.settings.PlacedRecords;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.api.settings.SensorStore;
import org.mesohub.format.Answers;
import org.mesohub.format.ColumnWriters;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecords;
import org.mesohub.format.TableSensors;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.GivenUnits;
import org.mesohub.format.table.mapping.MappingLine;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.input.ingest.buffer.PutCollector;
import org.mesohub.input.ingest.commit.EarlierReading;
import org.mesohub.input.ingest.station.FileNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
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

  /** With the contradictions that are confirmed for each. */
  private final Map<Table, Set<String>> tables = new LinkedHashMap<>();

  private final Map<SensorRecords.TableKey, TableRecall> recalls = new HashMap<>();
  private @Nullable TableRecall current;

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
                current =
                    key.headings().size() > 1 && store.permits(scope, key.network())
                        ? recalled(key, all)
                        : null;
                return current == null ? Recall.NONE : current;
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
    if (current != null && current.key().headings().equals(headings)) {
      return current.used();
    }
    return headings.isEmpty()
        ? store.lines(network, headings)
        : store.find(network, headings).map(answer -> applicable(answer, headings, "")).orElse("");
  }

  private TableRecall recalled(SensorRecords.TableKey key, Answers all) {
    TableRecall recall = recalls.get(key);
    if (recall == null) {
      recall = recall(key, all);
      if (recalls.size() < RECALLS_MAX) {
        recalls.put(key, recall);
      }
    }
    return recall;
  }

  private TableRecall recall(SensorRecords.TableKey key, Answers all) {
    SensorStore records = store.records();
    List<String> headings = key.headings();
    List<String> stations =
        key.stations().stream().map(records.current(key.network())).distinct().toList();
    RememberedAnswer answer = store.find(key.network(), headings).orElse(null);
    RecordedTable table = records.continued(key).orElse(null);
    var choice = new RecordChoice(key, stations, all);
    if (table != null) {
      choice.add(table);
    }
    if (answer == null) {
      records
          .answered(key)
          .ifPresent(similar -> choice.addAnswer(similar.answer(), zone(similar.answer())));
    }
    var curated = new CuratedReading(key, table, choice.sensors, records.fields(key.network()));
    String set =
        curated.sensors().stream()
            .filter(one -> one.basis() == SensorRecord.Basis.SET)
            .map(one -> "ignore : " + one.heading())
            .collect(Collectors.joining("\n"));
    Set<String> confirmed =
        new LinkedHashSet<>(answer == null ? List.of() : answer.getConfirmedList());
    if (options.answering().remember() && tables.size() <= TABLES_MAX) {
      tables.put(new Table(key.network(), headings), confirmed);
    }
    List<RecordedTable> others =
        records.tables(key.network()).stream()
            .filter(one ->
                !one.isField()
                    && (answer == null || !one.id().equals(answer.getId()))
                    && (table == null
                        || !one.id().equals(table.id())
                        || one.answer().getLinesCount() > 0))
            .toList();
    Set<String> reviewed =
        Stream.concat(
                table == null || choice.isFresh || !choice.borrowed.isEmpty()
                    ? Stream.empty()
                    : table.history(stations).stream().map(SensorRecord::heading),
                answer == null ? Stream.empty() : headings.stream())
            .map(name -> name.toLowerCase(Locale.ROOT))
            .collect(Collectors.toSet());
    return new TableRecall(
        key,
        stations,
        choice,
        new PlacedRecords(
            curated,
            table == null ? headings : table.answer().getHeadingsList(),
            headings,
            choice::isStored),
        answer == null ? "" : applicable(answer, headings, set),
        stated(headings),
        confirmed,
        others,
        reviewed,
        options.answering().review());
  }

  /**
   * @param set lines for the columns that a curator has changed, which go before the answer
   */
  private String applicable(RememberedAnswer answer, List<String> headings, String set) {
    List<String> remembered = AnswerLines.unaffected(answer.getLinesList(), set, headings);
    List<String> lines = new ArrayList<>(remembered);
    String zone = zone(answer);
    if (zone != null) {
      lines.add("zone : " + zone);
    }
    // Readers of senders have mappings of their own form, and rank them above a field's answer.
    for (String own : headings.size() == 1 ? List.<String>of() : stated(headings)) {
      lines = AnswerLines.unaffected(lines, own, headings);
    }
    for (String line : remembered) {
      if (line.matches("(?i)scale\\s.*")
          && !lines.contains(line)
          && stated(headings).stream().flatMap(String::lines).noneMatch(line::equals)) {
        collector.warn(
            "the remembered '%s' was not applied, because the put has its own line for that column; add it if it still holds"
                .formatted(line));
      }
    }
    if (!lines.isEmpty()) {
      collector.note(PutCode.ANSWER_USED.of(answer.getId()));
    }
    return String.join("\n", lines);
  }

  /** The remembered zone of the put's station, by its current and former ids; null for none. */
  private @Nullable String zone(RememberedAnswer answer) {
    String station = options.hints().settings().station();
    UnaryOperator<String> current = store.records().current(answer.getNetwork());
    var zones = new HashMap<>(answer.getZonesMap());
    zones
        .keySet()
        .removeIf(id -> station.isEmpty() || !current.apply(id).equals(current.apply(station)));
    // Stations that were joined may disagree.
    return Set.copyOf(zones.values()).size() == 1
        ? zones.values().iterator().next()
        : zones.get(station);
  }

  /** What the put says about a table, as mappings in rising precedence. */
  private List<String> stated(List<String> headings) {
    ReadSettings settings = options.hints().settings();
    ZoneId zone = options.hints().zone();
    String mapping = options.hints().mapping();
    return List.of(
        options.answering().lines(headings),
        mapping.isEmpty() || ColumnMapping.parse(mapping).describesColumns() ? "" : mapping,
        settings.timeFormat().isEmpty() ? "" : "timeFormat : " + settings.timeFormat(),
        settings.decimal().isEmpty() ? "" : "decimal : " + settings.decimal(),
        zone == null ? "" : "zone : " + zone.getId());
  }

  /**
   * Whether a later correction has moved the values of a put, so that its reading is no longer
   * stored.
   */
  boolean isCorrected(EarlierReading put) {
    // Put ids ascend with time.
    return recalls.values().stream()
        .anyMatch(recall ->
            store.records().continued(recall.key()).stream()
                .flatMap(table -> table.corrections(recall.stations()))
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
              Notice.warning(
                  "--column and --units were not applied, because the format or the mapping defines the columns; correct stored values with 'mesohub sensors set'"));
    }
    for (TableSensors table : collector.sensors()) {
      TableRecall recall = recalls.get(table.table());
      if (recall != null
          && !networks.isEmpty()
          && store.permits(NetworkScope.of(networks), recall.key().network())) {
        for (Notice notice :
            new PutRecording(
                    store.records(),
                    options,
                    recall,
                    table,
                    collector.stationsOf(table.table()),
                    collector.answers())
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
    for (Table table : tables.keySet()) {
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

  private PutFindings remember(Table table, String putId, PutFindings findings) {
    List<String> all = AnswerLines.merged(List.of(), acceptedEarlier(table), table.headings);
    all =
        AnswerLines.merged(
            all, collector.answers().getOrDefault(table.headings, ""), table.headings);
    for (String own : stated(table.headings)) {
      all = AnswerLines.merged(all, own, table.headings);
    }
    String station = options.hints().settings().station();
    Map<String, String> zones = Map.of();
    boolean isZoneComplete =
        all.stream().noneMatch(line -> line.matches("(?i)(clock|zone before).*"));
    var kept = new ArrayList<String>();
    for (MappingLine line : AnswerLines.of(String.join("\n", all))) {
      if (AnswerLines.isReusable(line)) {
        kept.add(line.text());
      } else if (line.key().equals("zone") && !station.isEmpty() && isZoneComplete) {
        zones = Map.of(station, line.text().split("[:=]", 2)[1].strip());
      } else if (!GivenUnits.isLine(line)
          && !line.key().equals("encoding")
          && !(line.key().equals("zone") && isZoneComplete)) {
        findings = findings.with(PutCode.LINE_NOT_REMEMBERED.of(line.text()));
      }
    }
    if (kept.isEmpty() && zones.isEmpty()) {
      return findings.with(Notice.note("the put had no new answers to remember"));
    }
    var replaced = new ArrayList<>(store.lines(table.network, table.headings).lines().toList());
    String id =
        store.add(
            table.network,
            table.headings,
            String.join("\n", kept),
            zones,
            tables.getOrDefault(table, Set.of()),
            putId);
    replaced.removeAll(store.lines(table.network, table.headings).lines().toList());
    if (!replaced.isEmpty()) {
      findings = findings.with(PutCode.ANSWER_REPLACED.of(id, String.join("' and '", replaced)));
    }
    return findings.with(
        Notice.note(
            "remembered as answer %s for these headings in network '%s'%s"
                .formatted(
                    id,
                    table.network,
                    zones.isEmpty() ? "" : "; the zone only with --station " + station)));
  }

  /** What an earlier put has accepted for a table, so that this one had no proposal to accept. */
  private String acceptedEarlier(Table table) {
    return collector.sensors().stream()
        .filter(read ->
            options.answering().mode() == Answers.Mode.ACCEPT
                && read.table().headings().equals(table.headings))
        .limit(1)
        .flatMap(read -> read.recalled().stream())
        .filter(one -> one.basis() == SensorRecord.Basis.ASSUMED)
        .map(one -> Target.lines(one, one.heading()))
        .collect(Collectors.joining("\n"));
  }
}
