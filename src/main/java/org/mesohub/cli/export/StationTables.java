package org.mesohub.cli.export;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.station.Fact;
import org.mesohub.cli.terminal.Csv;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.rules.Overlaps;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Identifiers;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.ListEditsRequest;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.ShowRequest;
import org.mesohub.proto.v1.ShowResponse;
import org.mesohub.storage.catalog.EditCodec;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.RuleNames;
import org.mesohub.storage.scan.StationPositions;

/** Reads the records and rules of the exported stations, times and variables at one commit. */
final class StationTables {
  private static final int SHOWN_MAX = 100;
  private static final List<Column> POSITION =
      List.of(
          Column.decimal("latitude", 0, "deg"),
          Column.decimal("longitude", 0, "deg"),
          Column.decimal("surface_altitude", 0, "m"));

  private final NodeClient client;
  private final QueryRequest query;
  private final TimeRange range;
  private final List<Edit> rules;

  /**
   * Reads the rules at once, so that a caller who may not list them fails before any row is read.
   *
   * @param query of the exported rows, with their commit
   */
  StationTables(NodeClient client, QueryRequest query, TimeRange range) {
    this.client = client;
    this.query = query;
    this.range = range;
    var request =
        ListEditsRequest.newBuilder()
            .addAllKinds(Change.Rule.KINDS)
            .addAllNetworks(query.getSelection().getNetworksList())
            .addAllStations(query.getSelection().getStationsList())
            .setScope(query.getScope())
            .setOutside(query.getOutside())
            .setAsOfCommit(query.getAsOfCommit());
    EditCodec.bounds(range, request::setFromUs, request::setToUs);
    this.rules = StationCalls.list(client, request.build()).stream().map(EditCodec::read).toList();
  }

  void fill(Map<PackageTable, Csv> tables, ExportContents contents, Omissions omissions) {
    Csv stations = PackageTable.stations.empty();
    Csv records = PackageTable.station_history.empty();
    List<StationKey> keys = List.copyOf(contents.stations.keySet());
    Map<StationKey, RecordHistory> histories = histories(keys, query.getOutside());
    histories(keys, false)
        .forEach((key, whole) ->
            omissions.addHistory(whole, histories.getOrDefault(key, RecordHistory.NONE)));
    Map<StationKey, Description> positions = positionsInRows(contents, histories);
    contents.stations.forEach((key, times) -> {
      RecordHistory history = histories.getOrDefault(key, RecordHistory.NONE);
      station(stations, key, times, history, positions.getOrDefault(key, Description.NONE));
      history(records, key, history);
    });

    if (histories.values().stream().anyMatch(history -> !Approval.in(history).isEmpty())) {
      Csv status = PackageTable.status.empty();
      keys.forEach(key -> status(status, key, histories.getOrDefault(key, RecordHistory.NONE)));
      tables.put(PackageTable.status, status);
    }

    Csv flags = PackageTable.flags.empty();
    Csv adjustments = PackageTable.adjustments.empty();
    var byStation = rules.stream().collect(Collectors.groupingBy(Edit::station));
    for (Edit edit : rules) {
      var rule = (Change.Rule) edit.change();
      if (!contents.stations.containsKey(edit.station()) || !isSelected(rule, contents)) {
        continue;
      }
      if (!edit.isPublic()) {
        omissions.addReason();
      }
      String repetition =
          Overlaps.repetition(edit, byStation.getOrDefault(edit.station(), List.of()));
      for (List<String> cells : rows(rule, edit.period(), (edit.reason() + repetition).strip())) {
        row(rule instanceof Change.Flag ? flags : adjustments, edit.station(), cells);
      }
    }
    tables.put(PackageTable.stations, stations);
    tables.put(PackageTable.station_history, records);
    tables.put(PackageTable.flags, flags);
    tables.put(PackageTable.adjustments, adjustments);
  }

  /** A drift has two rows, because a further column would change the bytes of cited packages. */
  private static List<List<String>> rows(Change.Rule rule, TimeRange period, String reason) {
    String variable = rule.variable();
    String from = from(period);
    String to = to(period);
    return switch (rule) {
      case Change.Flag flag ->
          List.of(List.of(variable, from, to, flag.grade().toString(), reason));
      case Change.Estimate one ->
          List.of(
              List.of(
                  variable,
                  from,
                  from,
                  one.kind(),
                  one.value().toPlainString(),
                  one.unit(),
                  reason));
      case Change.Adjust adjust -> {
        BiFunction<String, Long, List<String>> row =
            (suffix, time) ->
                List.of(
                    variable,
                    from,
                    to,
                    adjust.operation() + suffix,
                    adjust.amountAt(time).toPlainString(),
                    adjust.unit(),
                    reason);
        yield adjust.drift() == null
            ? List.of(row.apply("", period.fromMicros()))
            : List.of(
                row.apply("_at_from", period.fromMicros()), row.apply("_at_to", period.toMicros()));
      }
    };
  }

  /** A rule also matters if it has removed all values of a variable, or decided a condition. */
  private boolean isSelected(Change.Rule rule, ExportContents contents) {
    Target target = Objects.requireNonNull(Target.parse(rule.variable()));
    return query.getVariablesCount() == 0
        || contents.columns.stream().anyMatch(target::covers)
        || Stream.concat(
                query.getVariablesList().stream(),
                query.getSelection().getWhereList().stream().map(Condition::getVariable))
            .flatMap(name -> RuleNames.resolve(name).stream())
            .anyMatch(target::overlaps);
  }

  private static void station(
      Csv table,
      StationKey key,
      LongSummaryStatistics times,
      RecordHistory history,
      Description ofRows) {
    Period last = history.at(times.getMax());
    Description listed = history.listedAt(times.getMax());
    Description position = ofRows.orElse(last.description());
    row(
        table,
        key,
        List.of(
            listed.get(Field.NAME),
            position.get(Field.LATITUDE),
            position.get(Field.LONGITUDE),
            position.get(Field.ELEVATION),
            listed.get(Field.TIME_ZONE),
            last.identifiers().getOrDefault(Identifiers.WIGOS, ""),
            Timestamps.format(times.getMin()),
            Timestamps.format(times.getMax())));
  }

  private void history(Csv table, StationKey key, RecordHistory history) {
    var facts = new ArrayList<>(Fact.of(history));
    for (Edit note : history.notes()) {
      facts.add(Fact.ofNote(note));
    }
    history.formerIds().forEach(id -> facts.add(new Fact("former_id", "", id, TimeRange.ALL)));
    for (Fact fact : facts) {
      TimeRange period = fact.period();
      if (!period.intersect(range).isEmpty()) {
        row(table, key, List.of(fact.kind(), fact.name(), fact.value(), from(period), to(period)));
      }
    }
  }

  /** Divides the exported range into its final and provisional periods. */
  private void status(Csv table, StationKey key, RecordHistory history) {
    BiConsumer<String, TimeRange> add =
        (status, period) -> {
          TimeRange part = period.intersect(range);
          if (!part.isEmpty()) {
            row(table, key, List.of(status, from(part), to(part)));
          }
        };
    long from = TimeRange.TIME_MIN_MICROS;
    for (TimeRange period : Approval.finalPeriods(Approval.in(history))) {
      add.accept(Approval.PROVISIONAL, new TimeRange(from, period.fromMicros()));
      add.accept(Approval.FINAL, period);
      from = period.toMicros();
    }
    add.accept(Approval.PROVISIONAL, new TimeRange(from, TimeRange.TIME_END_MICROS));
  }

  private static void row(Csv table, StationKey key, List<String> cells) {
    table.row(
        Stream.concat(Stream.of(key.network(), key.station()), cells.stream())
            .toArray(String[]::new));
  }

  /** Empty for an open bound. */
  static String from(TimeRange period) {
    long micros = period.fromMicros();
    return micros > TimeRange.TIME_MIN_MICROS ? Timestamps.format(micros) : "";
  }

  /** Empty for an open bound. */
  static String to(TimeRange period) {
    long micros = period.toMicros();
    return micros < TimeRange.TIME_END_MICROS ? Timestamps.format(micros) : "";
  }

  private Map<StationKey, RecordHistory> histories(List<StationKey> keys, boolean outside) {
    Map<StationKey, RecordHistory> histories = new HashMap<>();
    for (int i = 0; i < keys.size(); i += SHOWN_MAX) {
      var request =
          ShowRequest.newBuilder()
              .setAsOfCommit(query.getAsOfCommit())
              .setScope(Scope.SCOPE_LOCAL)
              .setOutside(outside);
      for (StationKey key : keys.subList(i, Math.min(keys.size(), i + SHOWN_MAX))) {
        // The first slash ends the network, so one that has a slash is selected as "any".
        String network = key.network().contains("/") ? "" : key.network();
        request.addStations(network + "/" + key.station());
      }
      for (ShowResponse.Entry entry :
          StationCalls.show(client, request.build()).getStationsList()) {
        histories.put(
            new StationKey(entry.getNetwork(), entry.getStation()),
            EditCodec.read(entry.getHistory()));
      }
    }
    return histories;
  }

  /** The last coordinates in each station's rows, which need not be among the exported columns. */
  private Map<StationKey, Description> positionsInRows(
      ExportContents contents, Map<StationKey, RecordHistory> histories) {
    var request =
        QueryRequest.newBuilder()
            .setSelection(query.getSelection().toBuilder().clearWhere())
            .addAllVariables(POSITION.stream().map(Column::variable).toList())
            .setAsOfCommit(query.getAsOfCommit())
            .setScope(Scope.SCOPE_LOCAL)
            .setRaw(query.getRaw())
            .setQuality(query.getQuality())
            .setOutside(query.getOutside())
            .build();
    Map<StationKey, String[]> found = new HashMap<>();
    try (var result = QueryResultReader.query(client, request)) {
      if (result.columns().isEmpty()) {
        return Map.of();
      }
      var channels = new Channels(result.columns(), POSITION);
      for (AnswerBatch batch = result.next(); batch != null; batch = result.next()) {
        addPositions(channels.apply(batch.rows()), contents, histories, found);
      }
    }
    Map<StationKey, Description> positions = new HashMap<>();
    found.forEach((key, texts) -> positions.put(key, Description.of(texts)));
    return positions;
  }

  private static void addPositions(
      ObservationBatch rows,
      ExportContents contents,
      Map<StationKey, RecordHistory> histories,
      Map<StationKey, String[]> found) {
    for (int i = 0; i < POSITION.size(); i++) {
      var cells = (ColumnVector.Decimals) rows.columns().get(i);
      var done = new boolean[rows.stations().size()];
      for (int row = rows.rows() - 1; row >= 0; row--) {
        if (done[rows.station()[row]] || !cells.isPresent(row)) {
          continue;
        }
        LongSummaryStatistics times = contents.stations.get(rows.stationAt(row));
        if (times != null && rows.timeMicros()[row] <= times.getMax()) {
          done[rows.station()[row]] = true;
          RecordHistory history = histories.getOrDefault(rows.stationAt(row), RecordHistory.NONE);
          Period last = history.at(times.getMax());
          if (last.hasPosition()
              && StationPositions.isMove(history.at(rows.timeMicros()[row]), last)) {
            continue;
          }
          found.computeIfAbsent(rows.stationAt(row), key -> new String[] {"", "", ""})[i] =
              new Decimal(cells.unscaled()[row], cells.states()[row]).toString();
        }
      }
    }
  }
}
