package org.mesohub.grpc.service;

import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import org.mesohub.analysis.CheckQuery;
import org.mesohub.analysis.Question;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.StatisticsCodec;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import org.mesohub.overview.OverviewRequest;
import org.mesohub.proto.v1.CheckRequest;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.WorkbookRequest;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.report.ReportRequest;
import org.mesohub.statistics.StatisticsOptions;

/**
 * Converts the requests of {@code mesohub.v1} to questions. Reading validates, and fails as INVALID
 * with the field's name.
 */
public final class QuestionCodec {
  private QuestionCodec() {}

  static Question.Rows read(QueryRequest request) {
    return new Question.Rows(
        RequestCodec.inUnits(RequestCodec.query(request)), request.getDerive());
  }

  static Question.Latest read(LatestRequest request, long nowMicros) {
    var query =
        Query.builder(RequestCodec.selection(request.getSelection()))
            .variables(RequestCodec.variables(request.getVariablesList()))
            .units(RequestCodec.units(request.getUnits()))
            .quality(RequestCodec.quality(request.getQuality()))
            .asOfCommit(request.getAsOfCommit())
            .rules(RequestCodec.rules(request.getRaw()))
            .build();
    return new Question.Latest(RequestCodec.inUnits(query), request.getDerive(), nowMicros);
  }

  static Question.Statistics read(StatsRequest request, long nowMicros) {
    return new Question.Statistics(StatisticsCodec.options(request), nowMicros);
  }

  static Question.Check read(CheckRequest request, long nowMicros) {
    var rows =
        QueryRequest.newBuilder()
            .setSelection(request.getSelection())
            .addAllVariables(request.getVariablesList())
            .setUnits(request.getUnits().isEmpty() ? "dictionary" : request.getUnits())
            .setAsOfCommit(request.getAsOfCommit())
            .setQualityValue(request.getQualityValue())
            .setRaw(request.getRaw());
    ZoneId zone =
        TimeExpression.zone(request.getZone().isEmpty() ? "UTC" : request.getZone())
            .orElseThrow(
                () -> ApiException.invalid("zone: expected one such as America/Denver or -07:00"));
    return new Question.Check(
        new CheckQuery(RequestCodec.query(rows.build()), zone, false, nowMicros));
  }

  static Question.Report read(org.mesohub.proto.v1.ReportRequest message, long nowMicros) {
    var request =
        new ReportRequest(
            message.getStation(),
            message.getMonth(),
            message.getYear(),
            message.getUnits(),
            message.getZone(),
            message.getDayStarts(),
            message.getBasePeriod(),
            message.getMaxMissing(),
            nowMicros);
    request.validate();
    return new Question.Report(request);
  }

  static Question.Workbook read(WorkbookRequest message, long nowMicros) {
    var options = new StatisticsOptions();
    var stations = message.getStationsList().stream().map(StationSelector::parse).toList();
    options.selection =
        new Selection(
            TimeRange.ALL, stations, Set.copyOf(message.getNetworksList()), null, List.of());
    options.from = message.getLocalFrom();
    options.to = message.getLocalTo();
    options.units = message.getUnits();
    options.zone = message.getZone();
    return new Question.Workbook(options, nowMicros);
  }

  static Question.Overview read(org.mesohub.proto.v1.OverviewRequest message) {
    return new Question.Overview(
        new OverviewRequest(
            RequestCodec.selection(message.getSelection()),
            OverviewRequest.parseStates(message.getStatesList()),
            message.getSearch(),
            message.getVariablesList(),
            OverviewRequest.parseUnits(message.getUnits()),
            message.getSort(),
            Integer.toUnsignedLong(message.getOffset()),
            message.hasLimit() ? Integer.toUnsignedLong(message.getLimit()) : -1,
            message.hasWaitMs() ? Integer.toUnsignedLong(message.getWaitMs()) : -1,
            message.getScope() == Scope.SCOPE_ALL,
            false));
  }
}
