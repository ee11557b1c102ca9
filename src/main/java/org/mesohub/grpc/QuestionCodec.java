package org.mesohub.grpc;

import com.google.protobuf.Message;
import java.time.ZoneId;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.proto.v1.CheckRequest;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.RelayedQuestion;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.WorkbookRequest;
import org.mesohub.query.question.CheckQuery;
import org.mesohub.query.question.Owners;
import org.mesohub.query.question.Question;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.report.ReportRequest;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;

/**
 * Converts questions to and from the requests of {@code mesohub.v1}, which are their serialized
 * form. Reading validates, and fails as INVALID with the field's name.
 */
public final class QuestionCodec {
  private QuestionCodec() {}

  public static Question.Rows read(QueryRequest request) {
    return new Question.Rows(
        RequestCodec.inUnits(RequestCodec.query(request)), request.getDerive());
  }

  public static Question.Latest read(LatestRequest request, long nowMicros) {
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

  public static Question.Statistics read(StatsRequest request, long nowMicros) {
    return new Question.Statistics(StatisticsCodec.options(request), nowMicros);
  }

  public static Question.Check read(CheckRequest request, long nowMicros) {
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

  public static Question.Report read(org.mesohub.proto.v1.ReportRequest message, long nowMicros) {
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
            0,
            nowMicros);
    request.validate();
    return new Question.Report(request);
  }

  public static Question.Workbook read(WorkbookRequest message, long nowMicros) {
    var options = new StatisticsOptions();
    options.selection =
        RequestCodec.selection(
            org.mesohub.proto.v1.Selection.newBuilder()
                .addAllStations(message.getStationsList())
                .addAllNetworks(message.getNetworksList())
                .addAllGroups(message.getGroupsList())
                .build());
    options.from = message.getLocalFrom();
    options.to = message.getLocalTo();
    options.units = message.getUnits();
    options.zone = message.getZone();
    return new Question.Workbook(options, nowMicros);
  }

  public static Question.Overview read(org.mesohub.proto.v1.OverviewRequest message) {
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
            false,
            Disclosures.WHOLE,
            null));
  }

  /**
   * The request that asks a question. Its scope, staleness and clock belong to the context, and are
   * not in it.
   */
  static Message write(Question question) {
    return switch (question) {
      case Question.Rows rows -> rows(rows.query(), rows.derive()).build();
      case Question.Count count -> rows(count.query(), count.derive()).setCountOnly(true).build();
      case Question.Latest latest -> latest(rows(latest.query(), latest.derive()));
      case Question.Table table -> {
        QueryRequest.Builder rows = rows(table.query(), !table.derived().isEmpty());
        yield table.latest() ? latest(rows) : rows.build();
      }
      case Question.Statistics statistics ->
          StatisticsCodec.request(statistics.options())
              .setSelection(FederationCodec.write(question.selection()))
              .build();
      case Question.Check check ->
          check(rows(check.query(), false)).setZone(check.request().zone().getId()).build();
      case Question.Report report -> report(report.request());
      case Question.Workbook workbook -> workbook(workbook.options());
      case Question.Overview overview -> overview(overview.request());
    };
  }

  /** A question for the owner of its networks, without routing header and readable networks. */
  public static RelayedQuestion.Builder relayed(Question question) {
    var message = RelayedQuestion.newBuilder().setRevision(StatisticsRequest.REVISION);
    Message request = write(question);
    if (question instanceof Question.Statistics statistics) {
      return message.setStatistics((StatsRequest) request).setNowUs(statistics.nowMicros());
    } else if (question instanceof Question.Report report) {
      return message
          .setReport((org.mesohub.proto.v1.ReportRequest) request)
          .setNowUs(report.request().nowMicros());
    } else if (question instanceof Question.Workbook workbook) {
      return message.setWorkbook((WorkbookRequest) request).setNowUs(workbook.nowMicros());
    } else if (question instanceof Question.Check check) {
      return message.setCheck((CheckRequest) request).setNowUs(check.request().nowMicros());
    } else if (question instanceof Question.Table table) {
      return message.setTable(TableQuestionCodec.write(table.query(), (QueryRequest) request));
    }
    return message.setOverview((org.mesohub.proto.v1.OverviewRequest) request);
  }

  public static Question read(RelayedQuestion message) {
    if (message.hasStatistics() && message.getRevision() != StatisticsRequest.REVISION) {
      throw Owners.declined("this release computes statistics by other methods or defaults");
    }
    long now = message.getNowUs();
    Question question =
        switch (message.getQuestionCase()) {
          case STATISTICS -> read(message.getStatistics(), now);
          case REPORT -> read(message.getReport(), now);
          case WORKBOOK -> read(message.getWorkbook(), now);
          case CHECK -> read(message.getCheck(), now);
          case OVERVIEW -> read(message.getOverview());
          case TABLE -> TableQuestionCodec.read(message.getTable());
          case QUESTION_NOT_SET -> throw Owners.declined("this release does not know its kind");
        };
    if (question.asOfCommit() != 0
        || !(message.getReport().getAsOf() + message.getWorkbook().getAsOf()).isEmpty()) {
      throw ApiException.invalid("as_of_commit: commits are not forwarded between clusters");
    }
    return question;
  }

  private static QueryRequest.Builder rows(Query query, boolean derive) {
    return QueryRequest.newBuilder()
        .setSelection(FederationCodec.write(query.selection()))
        .addAllVariables(query.variables())
        .setUnits(query.units())
        .setAsOfCommit(query.asOfCommit())
        .setHistory(query.history())
        .setDeletions(query.deletions())
        .setLimit(query.limit())
        .setQuality(org.mesohub.proto.v1.Quality.valueOf("QUALITY_" + query.quality().name()))
        .setRaw(query.rules() == RuleMode.RAW)
        .setDerive(derive);
  }

  private static LatestRequest latest(QueryRequest.Builder rows) {
    return LatestRequest.newBuilder()
        .setSelection(rows.getSelection())
        .addAllVariables(rows.getVariablesList())
        .setUnits(rows.getUnits())
        .setAsOfCommit(rows.getAsOfCommit())
        .setQuality(rows.getQuality())
        .setRaw(rows.getRaw())
        .setDerive(rows.getDerive())
        .build();
  }

  private static CheckRequest.Builder check(QueryRequest.Builder rows) {
    return CheckRequest.newBuilder()
        .setSelection(rows.getSelection())
        .addAllVariables(rows.getVariablesList())
        .setUnits(rows.getUnits())
        .setAsOfCommit(rows.getAsOfCommit())
        .setQuality(rows.getQuality())
        .setRaw(rows.getRaw());
  }

  private static Message report(ReportRequest request) {
    return org.mesohub.proto.v1.ReportRequest.newBuilder()
        .setStation(request.station())
        .setMonth(request.month())
        .setYear(request.year())
        .setUnits(request.units())
        .setZone(request.zone())
        .setDayStarts(request.dayStarts())
        .setBasePeriod(request.basePeriod())
        .setMaxMissing(request.maxMissing())
        .build();
  }

  private static Message workbook(StatisticsOptions options) {
    var named = FederationCodec.write(options.selection);
    return WorkbookRequest.newBuilder()
        .addAllStations(named.getStationsList())
        .addAllNetworks(named.getNetworksList())
        .setLocalFrom(options.from)
        .setLocalTo(options.to)
        .setUnits(options.units)
        .setZone(options.zone)
        .build();
  }

  private static Message overview(OverviewRequest request) {
    var message =
        org.mesohub.proto.v1.OverviewRequest.newBuilder()
            .setSelection(FederationCodec.write(request.selection()))
            .addAllStates(request.states().stream().map(Object::toString).toList())
            .setSearch(request.search())
            .addAllVariables(request.variables())
            .setUnits(request.units().text())
            .setSort(request.sort())
            .setOffset((int) request.offset())
            .setScope(request.federated() ? Scope.SCOPE_ALL : Scope.SCOPE_UNSPECIFIED);
    if (request.limit() >= 0) {
      message.setLimit((int) request.limit());
    }
    if (request.waitMillis() >= 0) {
      message.setWaitMs((int) request.waitMillis());
    }
    return message.build();
  }
}
