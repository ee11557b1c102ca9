package org.mesohub.http.wire.mesonet;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.precipitation.EarlierReadings;

/**
 * A request for stations or their observations.
 *
 * @param range times looked at
 * @param attimeMicros instant whose nearest values are wanted; of LATEST the end of the range
 * @param wanted variables
 * @param units of variables
 * @param times how instants are written
 * @param showEmpty whether stations without observations are told, too
 * @param showSensors whether lists of stations tell their variables
 * @param checks what becomes of values that fail one
 */
public record MesonetRequest(
    Kind kind,
    StationFilter filter,
    TimeRange range,
    long attimeMicros,
    Sensor.Wanted wanted,
    MesonetUnits units,
    TimeText times,
    boolean showEmpty,
    boolean showSensors,
    Checks checks,
    Output output,
    ResponseOptions options) {

  /** Longest {@code recent} or {@code within}, minutes: a year and a day. */
  private static final long MINUTES_MAX = 366L * 24 * 60;

  /** Minutes around {@code attime} when nothing is said. */
  private static final long WITHIN_DEFAULT = 60;

  /** Parameters of every request. */
  private static final Set<String> COMMON =
      Set.of(
          "token",
          "apikey",
          "stid",
          "state",
          "country",
          "network",
          "bbox",
          "radius",
          "limit",
          "status",
          "vars",
          "varsoperator",
          "units",
          "timeformat",
          "obtimezone",
          "output",
          "complete",
          "sensorvars",
          "showemptystations",
          "showemptyvars",
          "all_reports",
          "fields",
          "hfmetars",
          "precip",
          "qc",
          "qc_remove_data",
          "qc_flags",
          "qc_checks",
          "raw",
          "county",
          "group",
          "nwszone",
          "nwsfirezone",
          "cwa",
          "gacc",
          "subgacc",
          "scope",
          "partial",
          "formulaguard",
          "sort");

  /** Parameters with lists, which MesoPy sends as one parameter for each value. */
  private static final Set<String> LISTS =
      Set.of(
          "stid",
          "state",
          "county",
          "country",
          "network",
          "bbox",
          "radius",
          "vars",
          "units",
          "within",
          "obrange",
          "accum_hours",
          "type",
          "statistic",
          "stats",
          "qc_checks",
          "fields",
          "sort",
          "id",
          "shortname");

  /** The service. A request for one that is computed from a time series has that as its kind. */
  public enum Kind {
    TIMESERIES("start", "end", "recent"),
    LATEST("within", "minmax", "minmaxtype", "minmaxtimezone"),
    NEAREST("attime", "within"),
    METADATA("obrange"),
    PRECIPITATION("start", "end", "recent", "pmode", "interval", "interval_window", "accum_hours"),
    STATISTICS("start", "end", "recent", "type", "period", "statistic"),
    CLIMATOLOGY("startclim", "endclim", "type"),
    LATENCY("start", "end", "recent", "stats"),
    QC_SEGMENTS("start", "end", "recent", "inside");

    private final Set<String> known;

    Kind(String... own) {
      known = Stream.concat(COMMON.stream(), Stream.of(own)).collect(Collectors.toSet());
    }

    boolean isComputed() {
      return switch (this) {
        case TIMESERIES, LATEST, NEAREST, METADATA -> false;
        case PRECIPITATION, STATISTICS, CLIMATOLOGY, LATENCY, QC_SEGMENTS -> true;
      };
    }
  }

  /**
   * The parameters of a URL of this interface. Throws {@link InvalidQueryException}.
   *
   * @param query as the URL has it, null for none
   */
  public static Params params(@Nullable String query) {
    return Params.parse(query, LISTS);
  }

  /** The request that parameters make. Throws {@link InvalidQueryException}. */
  public static MesonetRequest parse(Kind kind, Params params, long nowMicros) {
    params.allow(kind.known);
    Output output = Output.parse(kind, params);
    Kind read = kind.isComputed() ? Kind.TIMESERIES : kind;
    if (read == Kind.TIMESERIES && kind != Kind.PRECIPITATION) {
      StationFilter.demandSelector(params);
    }
    Product product = Products.parse(kind, params, nowMicros);
    TimeRange range = product.range();
    Checks checks =
        switch (kind) {
          case QC_SEGMENTS ->
              new Checks(
                  EnumSet.copyOf(Checks.Check.OF_VALUES), Set.of(), Checks.Failed.VALUE, true);
          case LATENCY -> Checks.NONE;
          default ->
              Checks.parse(
                  params, kind != Kind.TIMESERIES || product instanceof PrecipitationSeries);
        };
    return new MesonetRequest(
        kind == Kind.NEAREST && !params.has("attime") ? Kind.LATEST : read,
        StationFilter.parse(params),
        range.intersect(TimeRange.ALL),
        kind == Kind.NEAREST && params.has("attime")
            ? time("attime", params.get("attime"))
            : range.toMicros(),
        Sensor.Wanted.of(
            kind == Kind.PRECIPITATION ? Inputs.PRECIPITATION_VARIABLES : params.list("vars"),
            params.choice("varsoperator", "or", "and").equals("and")),
        MesonetUnits.parse(params),
        TimeText.of(params.get("timeformat"), isLocal(params)),
        params.isOn("showemptystations"),
        params.isOn("sensorvars"),
        product instanceof Aggregate
                || (!kind.isComputed() && range.equals(TimeRange.ALL) && params.has("vars"))
            ? checks.reviewed()
            : checks,
        output,
        ResponseOptions.parse(params, output, product, nowMicros));
  }

  /**
   * The stations meant among all. Throws {@link InvalidQueryException} for variables that none of
   * all has.
   */
  public List<Found> stations(List<Site> all) {
    return filter.limited(candidates(all));
  }

  /** Those among which a limit chooses the first that have rows; else as {@link #stations}. */
  public List<Found> candidates(List<Site> all) {
    wanted.demandKnown(all);
    List<Found> found =
        filter.apply(this, all, kind == Kind.METADATA ? this::isTold : this::counts);
    if (options.order() != null) {
      found.sort(options.order());
    }
    return found;
  }

  /** The days and networks whose stations the station list must have. */
  public Selection listing() {
    TimeRange days = showEmpty || kind == Kind.METADATA ? TimeRange.ALL : readRange();
    return Selection.ALL.withRange(days).withNetworks(filter.networkIds());
  }

  /** Its networks, or else its station ids in every letter case; all if those do not limit it. */
  public Selection named() {
    return filter.named();
  }

  /** The {@link #listing}, narrowed to the named networks and stations if a list has them all. */
  public Selection needed(List<Site> sites) {
    return resolvesIn(sites) ? filter.needed(listing(), sites) : Selection.ALL;
  }

  /** Rows that reveal the requested stations of a cluster that has no station list. */
  public Selection discovery() {
    return new Selection(readRange(), filter.spellings(), filter.networkIds(), null, List.of());
  }

  /** Whether a station list knows the variables and the centre that the request names. */
  public boolean resolvesIn(List<Site> all) {
    try {
      wanted.demandKnown(all);
      filter.centre(this, all);
      return true;
    } catch (InvalidQueryException e) {
      return false;
    }
  }

  /** Whether a station list promises observations: of every named station, or else of any. */
  public boolean isCoveredBy(List<Site> all) {
    if (!resolvesIn(all)) {
      return false;
    }
    Stream<Found> reporting = filter.matching(this, all, site -> site.rows() > 0 && isTold(site));
    if (!filter.namesStations()) {
      return reporting.findAny().isPresent();
    }
    // Latest values are searched only for the variables that the list has.
    List<String> searched = isAnyAge() ? wanted.asked() : List.of();
    return filter.namesOnlyKnown(
        reporting.map(Found::site).filter(site -> site.variables().containsAll(searched)).toList());
  }

  /** Whether a selected station can be in the response, going by the station list. */
  boolean mayReturn(Site site) {
    return kind == Kind.METADATA || showEmpty || (site.rows() > 0 && isTold(site));
  }

  /** Whether stations must be written in the order of {@link #candidates}. */
  boolean isOrdered() {
    return options.order() != null || filter.limit() > 0;
  }

  Product product() {
    return options.product();
  }

  /** The requested times with the context that the product needs. */
  TimeRange inputRange() {
    return widened(0);
  }

  /** The times to read: five-minute reports are recognised by their neighbours. */
  public TimeRange readRange() {
    long neighbours = options.highFrequency() ? 0 : HighFrequencyReports.NEIGHBOUR_MICROS;
    return widened(neighbours);
  }

  private TimeRange widened(long more) {
    return new TimeRange(
        Times.widen(range, product().marginMicros() + more).fromMicros(),
        Times.widen(range, product().marginAfterMicros() + more).toMicros());
  }

  /** Whether the response has the amounts of a running gauge at one of some stations. */
  public boolean readsGauge(List<Found> stations) {
    return product().inputs() == Inputs.Kind.PRECIPITATION
        && stations.stream().anyMatch(one -> EarlierReadings.appliesTo(one.site().variables()));
  }

  /** The statistics that the response needs; null for none. */
  @Nullable Aggregate aggregate() {
    return product() instanceof Aggregate own ? own : options.minMax();
  }

  /** Whether the response has statistics. */
  public boolean hasStatistics() {
    return aggregate() != null;
  }

  private boolean isTold(Site site) {
    boolean reported =
        range.equals(TimeRange.ALL)
            || (site.rows() > 0 && range.overlapsClosed(site.firstMicros(), site.lastMicros()));
    return reported
        && wanted.isMet(
            kind == Kind.METADATA ? site.variables() : DerivedSensors.available(wanted, site));
  }

  /**
   * Whether a station may take one of the places that a limit leaves: some only tell where they
   * are.
   */
  private boolean counts(Site site) {
    return filter.limit() == 0 || showEmpty || (!site.variables().isEmpty() && isTold(site));
  }

  /** Whether the series of one station are wanted as CSV. */
  public boolean isTable() {
    return output == Output.CSV;
  }

  /** Whether a value is told as false, since it failed a check. */
  boolean isMarked(StationColumns series, int sensor, int row) {
    return checks.failed() == Checks.Failed.FALSE
        && Checks.Check.fails(series.failures(sensor, row));
  }

  /** Whether the latest row of each station is wanted, however old it is. */
  public boolean isAnyAge() {
    return kind == Kind.LATEST && range.equals(TimeRange.ALL);
  }

  /**
   * Variables whose latest values are wanted, however old, each to be looked for by itself: they
   * need not be in one row. Nothing when the latest rows are wanted.
   */
  List<Sensor.Wanted> latestOfEach(List<Found> found) {
    return isAnyAge() ? wanted.each(found) : List.of();
  }

  /**
   * Names of variables, for a query; empty for all, as other clusters would refuse those that only
   * files here know.
   */
  private List<String> variables(Sensor.Wanted wanted) {
    if (!wanted.isKnown()) {
      return List.of();
    }
    var all = new HashSet<>(Sensor.POSITION); // for stations that no list describes
    all.addAll(wanted.asked());
    all.addAll(Inputs.variables(this));
    if (!options.highFrequency()) {
      all.addAll(HighFrequencyReports.VARIABLES);
    }
    return all.stream().sorted().toList();
  }

  /** What to ask the node for, of a selection that is made for this request. */
  public Query query(Selection selection) {
    return query(selection, wanted);
  }

  /** The same of some variables. */
  Query query(Selection selection, Sensor.Wanted some) {
    if (product().inputs() == Inputs.Kind.ARRIVAL) {
      return Query.builder(selection).variables(Query.KEYS_ONLY).history(true).build();
    }
    Query query =
        Query.builder(selection)
            .variables(variables(some))
            .quality(checks.quality())
            .rules(options.raw() ? RuleMode.RAW : RuleMode.APPLY)
            .build();

    return switch (product().inputs()) {
      // Where merged stations overlap, a flagged value then gives way to that of the other.
      case NONE -> checks.removeBad() ? withoutBad(query) : query;
      case PRECIPITATION -> with(RuleMode.FOR_TOTALS, query);
      default -> withoutBad(query);
    };
  }

  /** A query of this request in which the values that are flagged as bad are missing. */
  private Query withoutBad(Query query) {
    return with(RuleMode.WITHOUT_BAD, query);
  }

  private Query with(RuleMode mode, Query query) {
    return options.raw() ? query : query.toBuilder().rules(mode).build();
  }

  static boolean isLocal(Params params) {
    return params.choice("obtimezone", "utc", "local").equals("local");
  }

  static TimeRange series(Params params, long nowMicros) {
    boolean span = params.has("start") || params.has("end");
    Products.refuse(
        span == params.has("recent"),
        "time: give either start and end as YYYYMMDDhhmm, or recent in minutes");
    if (!span) {
      return new TimeRange(nowMicros - minutes("recent", params.get("recent")), nowMicros + 1);
    }
    long start = time("start", params.get("start"));
    long end = time("end", params.get("end"));
    Products.refuse(end < start, "end: it is before start; swap the two");
    return new TimeRange(start, end + 1);
  }

  static TimeRange latest(Params params, long nowMicros) {
    return params.has("within")
        ? new TimeRange(nowMicros - minutes("within", params.get("within")), nowMicros + 1)
        : TimeRange.ALL;
  }

  static TimeRange nearest(Params params) {
    long at = time("attime", params.get("attime"));
    List<String> within = params.list("within");
    if (within.size() > 2) {
      throw new InvalidQueryException(
          "within: '%s' is not minutes before attime, or minutes before and after it as in 30,30"
              .formatted(params.get("within")));
    }
    long before =
        within.isEmpty() ? WITHIN_DEFAULT * Times.MINUTE : minutes("within", within.get(0));
    long after =
        within.isEmpty() ? before : within.size() == 1 ? 0 : minutes("within", within.get(1));
    return new TimeRange(at - before, at + after + 1);
  }

  static TimeRange period(Params params) {
    List<String> range = params.list("obrange");
    if (range.isEmpty()) {
      return TimeRange.ALL;
    }
    Products.refuse(
        range.size() > 2, "obrange: give START or START,END, each as YYYYMMDD or YYYYMMDDhhmm");
    long start = bound(range.get(0), 0);
    return new TimeRange(
        start,
        range.size() == 1 ? TimeRange.TIME_END_MICROS : bound(range.get(1), Times.DAY - 1) + 1);
  }

  /**
   * @param clockMicros which instant of a day is meant when no clock is told
   */
  private static long bound(String text, long clockMicros) {
    return text.matches("[0-9]{8}")
        ? time("obrange", text + "0000") + clockMicros
        : time("obrange", text);
  }

  private static long minutes(String name, String text) {
    double minutes = Params.number(name, text);
    if (minutes < 0 || minutes > MINUTES_MAX) {
      throw new InvalidQueryException(
          "%s: '%s' is not minutes from 0 to %d".formatted(name, text, MINUTES_MAX));
    }
    return (long) (minutes * Times.MINUTE);
  }

  /** {@code YYYYMMDDhhmm}, or what {@link Timestamps} reads. */
  static long time(String name, String text) {
    long micros =
        text.length() == 12 && text.chars().allMatch(c -> c >= '0' && c <= '9')
            ? Timestamps.parse(text.substring(0, 8) + "/" + text.substring(8))
            : Timestamps.parse(text);
    if (micros == Timestamps.INVALID) {
      throw new InvalidQueryException(
          "%s: '%s' is not a valid time; write it as YYYYMMDDhhmm in UTC, such as 201803162200"
              .formatted(name, text));
    }
    return micros;
  }
}
