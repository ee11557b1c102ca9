package org.mesohub.query.question;

import java.util.List;
import org.mesohub.storage.scan.Conditions;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Reduction;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.weather.overview.OverviewRequest;
import org.mesohub.weather.report.ReportRequest;
import org.mesohub.weather.statistics.OverStations;
import org.mesohub.weather.statistics.StatisticsOption;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.index.IndexRequest;

/**
 * What a client asks, whatever the protocol. The protocols translate to it, and an {@link Answerer}
 * answers it. Immutable.
 */
public sealed interface Question {
  /** Its stations and networks, as the client named them. */
  Selection selection();

  /** 0 for the latest commit. */
  default long asOfCommit() {
    return 0;
  }

  /** The variables whose rows it reads, as far as the client has named them. */
  default List<String> variables() {
    return List.of();
  }

  /** The same question about other stations and networks. */
  Question selecting(Selection other);

  /** A question that is a query. */
  sealed interface OfRows extends Question {
    Query query();

    @Override
    default Selection selection() {
      return query().selection();
    }

    @Override
    default long asOfCommit() {
      return query().asOfCommit();
    }

    @Override
    default List<String> variables() {
      return query().variables();
    }
  }

  /**
   * Rows, whose variables may have everyday names.
   *
   * @param derive whether to compute the variables that were not observed
   */
  record Rows(Query query, boolean derive) implements OfRows {
    @Override
    public Rows selecting(Selection other) {
      return new Rows(query.selecting(other), derive);
    }
  }

  /** The latest of each station's {@link Rows}, within the {@code Horizon} of a time. */
  record Latest(Query query, boolean derive, long nowMicros) implements OfRows {
    @Override
    public Latest selecting(Selection other) {
      return new Latest(query.selecting(other), derive, nowMicros);
    }
  }

  /** The number of {@link Rows}. */
  record Count(Query query, boolean derive) implements OfRows {
    @Override
    public Count selecting(Selection other) {
      return new Count(query.selecting(other), derive);
    }
  }

  /** The rows of a table whose columns are known, as for ERDDAP and the pages. */
  record Table(Query query, boolean latest, List<Derived> derived) implements OfRows {
    @Override
    public Table selecting(Selection other) {
      return new Table(query.selecting(other), latest, derived);
    }

    /** Whether its function needs only a few rows, which each cluster can find among its own. */
    boolean isReducible() {
      return !latest
          && derived.isEmpty()
          && query.limit() == 0
          && query.selection().where().stream().allMatch(Conditions::isPortable)
          && Reduction.portable(query.hint()) != null;
    }
  }

  /** Statistics or indices, which include extremes and totals of rain. */
  record Statistics(StatisticsOptions options, long nowMicros) implements Question {

    public Statistics {
      options = StatisticsOption.copy(options);
    }

    /** A copy, which the caller may change. */
    @Override
    public StatisticsOptions options() {
      return StatisticsOption.copy(options);
    }

    @Override
    public Selection selection() {
      return options.selection;
    }

    @Override
    public long asOfCommit() {
      return options.asOfCommit;
    }

    @Override
    public List<String> variables() {
      return options.variables;
    }

    @Override
    public Statistics selecting(Selection other) {
      return new Statistics(Question.selecting(options, other), nowMicros);
    }

    /** Of indices, the request for their daily statistics. Its variables are not resolved. */
    StatisticsRequest requestAsWritten() {
      return new StatisticsRequest(daily(), nowMicros);
    }

    StatisticsOptions daily() {
      return options.indices.isEmpty()
          ? options
          : new IndexRequest(options, nowMicros).statistics();
    }

    /** Whether a row of its result is of several networks, so that results cannot be merged. */
    boolean poolsNetworks() {
      return options.by.equals("all");
    }

    /** Whether it derives a variable in the unit of the stored columns. */
    boolean takesUnitsFromAllRows() {
      return options.units.isEmpty()
          && options.indices.isEmpty()
          && !OverStations.isRequested(options.by)
          && !requestAsWritten().derived().isEmpty();
    }

    /** The question whose results for different networks merge into what this one pools. */
    Statistics beforePooling() {
      if (!poolsNetworks()) {
        return this;
      }
      StatisticsOptions ofStations = options();
      ofStations.by = "";
      ofStations.units = OverStations.units(options.units);
      return new Statistics(ofStations, nowMicros);
    }
  }

  record Report(ReportRequest request) implements Question {
    @Override
    public Report selecting(Selection other) {
      if (other.stations().size() != 1) {
        throw Owners.declined("the id of a report may be in several own networks");
      }
      return new Report(request.of(other.stations().get(0)));
    }

    @Override
    public Selection selection() {
      return request.selection();
    }

    @Override
    public long asOfCommit() {
      return request.asOfCommit();
    }
  }

  /**
   * @param options the selection, dates, zone and units
   */
  record Workbook(StatisticsOptions options, long nowMicros) implements Question {

    public Workbook {
      options = StatisticsOption.copy(options);
    }

    /** A copy, which the caller may change. */
    @Override
    public StatisticsOptions options() {
      return StatisticsOption.copy(options);
    }

    @Override
    public List<String> variables() {
      return options.variables;
    }

    @Override
    public long asOfCommit() {
      return options.asOfCommit;
    }

    /** The same workbook at a commit; 0 for the latest. */
    public Workbook asOf(long commit) {
      StatisticsOptions past = options();
      past.asOfCommit = commit;
      return new Workbook(past, nowMicros);
    }

    @Override
    public Workbook selecting(Selection other) {
      return new Workbook(Question.selecting(options, other), nowMicros);
    }

    @Override
    public Selection selection() {
      return options.selection;
    }
  }

  record Check(CheckQuery request) implements OfRows {
    @Override
    public Check selecting(Selection other) {
      return new Check(request.selecting(other));
    }

    @Override
    public Query query() {
      return request.rows();
    }
  }

  record Overview(OverviewRequest request) implements Question {
    @Override
    public Overview selecting(Selection other) {
      return new Overview(request.selecting(other));
    }

    @Override
    public Selection selection() {
      return request.selection();
    }
  }

  private static StatisticsOptions selecting(StatisticsOptions options, Selection other) {
    StatisticsOptions copy = StatisticsOption.copy(options);
    copy.selection = other;
    return copy;
  }
}
