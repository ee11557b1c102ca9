package org.mesohub.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import org.mesohub.api.ApiException;
import org.mesohub.api.NoticeCodec;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.CheckEvent;
import org.mesohub.proto.v1.ClimateReport;
import org.mesohub.proto.v1.OwnerResults;
import org.mesohub.proto.v1.PackedStatistics;
import org.mesohub.proto.v1.StationCounts;
import org.mesohub.proto.v1.StatisticsLayout;
import org.mesohub.proto.v1.SuspectSpan;
import org.mesohub.query.question.StationResults;
import org.mesohub.query.question.StatisticsPage;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.report.SuspectTimes;

/** The results that clusters compute for each other, to and from their message. */
public final class ResultsCodec {
  private ResultsCodec() {}

  public static OwnerResults write(StationResults results) {
    var end = ResponseCodec.end(results.sources, results.peers).getEnd().toBuilder();
    var message =
        OwnerResults.newBuilder()
            .setEnd(end.addAllTypedNotices(NoticeCodec.write(results.notices)))
            .setRemovedValues(results.removedValues)
            .addAllRemovalNotices(NoticeCodec.write(results.removalNotices))
            .addAllVariables(results.variables);
    if (results.layout != null) {
      message
          .getLayoutBuilder()
          .addAllVariables(results.layout.variables())
          .addAllColumns(results.layout.columns())
          .setRevision(results.layout.revision());
    }
    for (StatisticsPage page : results.statistics) {
      message
          .addStatisticsBuilder()
          .setNetwork(page.network())
          .setRows(ByteString.copyFrom(page.packed()));
    }
    results.reports.forEach(report -> message.addReports(ReportCodec.write(report)));
    results.events.forEach(event -> message.addEvents(CheckCodec.write(event)));
    results.unchecked.forEach(values -> message.addUnchecked(CheckCodec.write(values)));
    results.states.forEach(state -> message.addStates(StationStateCodec.write(state)));
    for (SuspectTimes.Span span : results.suspects.spans()) {
      message
          .addSuspectsBuilder()
          .setStation(CheckCodec.write(span.station()))
          .setRain(span.isRain())
          .setFromUs(span.fromMicros())
          .setToUs(span.toMicros());
    }
    message.addAllColumns(BatchCodec.columnsOf(results.columns));
    for (AnswerBatch batch : results.rows) {
      BatchCodec.queryResponses(batch.alignedWith(results.columns))
          .forEach(bytes -> message.addRows(ByteString.copyFrom(bytes.getBytes())));
    }
    return message.addAllCounts(counts(results)).build();
  }

  private static List<StationCounts> counts(StationResults results) {
    var counts = new TreeMap<StationKey, StationCounts.Builder>();
    Function<StationKey, StationCounts.Builder> of =
        station ->
            counts.computeIfAbsent(
                station, key -> StationCounts.newBuilder().setStation(CheckCodec.write(key)));
    results.names.forEach((station, name) -> of.apply(station).setName(name));
    results.finalPeriods.forEach((station, periods) ->
        periods.forEach(
            one -> of.apply(station).addFinalUs(one.fromMicros()).addFinalUs(one.toMicros())));
    results.testedRows.forEach((station, rows) -> of.apply(station).setTested(rows));
    results.reporting.forEach(station -> of.apply(station).setReporting(true));
    return counts.values().stream().map(StationCounts.Builder::build).toList();
  }

  /**
   * Reads all but the sources and the outcomes. Rows keep the names of the sender. Throws for a
   * malformed message.
   *
   * @param sender the name of the cluster that has sent it
   */
  public static StationResults read(OwnerResults message, String sender)
      throws InvalidProtocolBufferException {
    var results = new StationResults();
    results.notices.addAll(NoticeCodec.read(message.getEnd().getTypedNoticesList()));
    results.removedValues = message.getRemovedValues();
    results.removalNotices.addAll(NoticeCodec.read(message.getRemovalNoticesList()));
    results.variables.addAll(message.getVariablesList());
    StatisticsLayout layout = message.getLayout();
    if (message.hasLayout()) {
      results.layout =
          new StationResults.Layout(
              List.copyOf(layout.getVariablesList()),
              List.copyOf(layout.getColumnsList()),
              layout.getRevision());
    }
    for (PackedStatistics packed : message.getStatisticsList()) {
      results.statistics.add(
          StatisticsPage.validated(
              packed.getNetwork(), packed.getRows().toByteArray(), layout.getColumnsCount()));
    }
    for (ClimateReport report : message.getReportsList()) {
      results.reports.add(ReportCodec.read(report));
    }
    message.getEventsList().forEach(event -> results.events.add(event(event)));
    message.getUncheckedList().forEach(values -> results.unchecked.add(CheckCodec.read(values)));
    message
        .getStatesList()
        .forEach(state -> results.states.add(StationStateCodec.read(state, sender)));
    for (SuspectSpan span : message.getSuspectsList()) {
      results.suspects.add(
          new SuspectTimes.Span(
              CheckCodec.read(span.getStation()),
              span.getRain(),
              span.getFromUs(),
              span.getToUs()));
    }
    message.getCountsList().forEach(counts -> add(counts, results));
    results.columns = BatchCodec.columns(message.getColumnsList());
    for (ByteString rows : message.getRowsList()) {
      results.rows.add(AnswerMessage.read(rows.toByteArray()).batch(results.columns));
    }
    return results;
  }

  static Event event(CheckEvent message) {
    if (message.getFindingsCount() == 0) {
      throw ApiException.invalid("events: an event has no findings");
    }
    return CheckCodec.read(message);
  }

  private static void add(StationCounts counts, StationResults results) {
    StationKey station = CheckCodec.read(counts.getStation());
    if (counts.hasName()) {
      results.names.put(station, counts.getName());
    }
    for (int i = 0; i + 1 < counts.getFinalUsCount(); i += 2) {
      results
          .finalPeriods
          .computeIfAbsent(station, absent -> new ArrayList<>())
          .add(new TimeRange(counts.getFinalUs(i), counts.getFinalUs(i + 1)));
    }
    if (counts.hasTested()) {
      results.testedRows.put(station, counts.getTested());
    }
    if (counts.getReporting()) {
      results.reporting.add(station);
    }
  }
}
