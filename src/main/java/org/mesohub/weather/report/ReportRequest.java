package org.mesohub.weather.report;

import static org.mesohub.weather.statistics.StatisticsRequest.refuse;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.observation.notice.Severity;
import org.mesohub.observation.station.Period;
import org.mesohub.storage.scan.AsOf;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.StationZones;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.index.BasePeriod;
import org.mesohub.weather.statistics.index.IndexRequest;

/**
 * The options of a report as users write them. Empty texts choose the defaults.
 *
 * @param asOfCommit 0 for the latest
 */
public record ReportRequest(
    String station,
    String month,
    String year,
    String units,
    String zone,
    String dayStarts,
    String basePeriod,
    String maxMissing,
    long asOfCommit,
    long nowMicros) {

  private static final String YEAR = "(1[89]|2[01])[0-9]{2}";
  private static final String LAST = "last";

  /** An amount of several days may be dated beside the period that it counts for. */
  private static final int MARGIN_DAYS = 3;

  /** Days end on a quarter of an hour in every zone. */
  private static final long CLOCK_STEP_MICROS = 900_000_000;

  /** Rounds the clock down, so that repeated requests have the same cache key. */
  public ReportRequest {
    nowMicros -= Math.floorMod(nowMicros, CLOCK_STEP_MICROS);
  }

  /** The station is unknown, or has no values in the period. */
  public static final class NoDataException extends RuntimeException implements Noticed {
    private static final long serialVersionUID = 1;

    private final transient Notice notice;

    /**
     * @param option the one to change
     */
    NoDataException(String option, String text) {
      this(Notice.plain(Severity.ERROR, text).at(option));
    }

    private NoDataException(Notice notice) {
      super(notice.text());
      this.notice = notice;
    }

    @Override
    public Notice notice() {
      return notice;
    }
  }

  /**
   * The option {@code station}, with the option {@code network} as its prefix. Throws {@link
   * InvalidQueryException} if it has another one.
   */
  public static String inNetwork(String station, String network) {
    StationSelector named = StationSelector.parse(station);
    if (network.isEmpty() || named.network().equals(network)) {
      return station;
    }
    refuse(network.contains(","), "network: a report is of one station; name one network");
    refuse(
        !named.network().isEmpty(),
        "network: '%s' is not that of station %s; remove it".formatted(network, station));
    return network + "/" + named.station();
  }

  /** Throws {@link InvalidQueryException} that says what would work. */
  public void validate() {
    refuse(
        StationSelector.parse(station).station().isBlank() || station.contains(","),
        "station: name one station, as ID or NETWORK/ID");
    refuse(!month.isEmpty() && isYear(), "month: a report is of a month or a year; name one");
    refuse(
        !month.matches("|" + LAST + "|" + YEAR + "-(0[1-9]|1[0-2])"),
        "month: '" + month + "' is not a month such as 2024-05, or last");
    refuse(
        !year.matches("|" + LAST + "|" + YEAR),
        "year: '" + year + "' is not a year such as 2024, or last");
    refuse(
        !units.isEmpty() && !DisplayUnits.NAMES.contains(units),
        "units: '" + units + "' is not one of " + String.join(", ", DisplayUnits.NAMES));
    withNormals("day", "2000", basePeriod);
  }

  private boolean isEnglish() {
    return DisplayUnits.parse(units).filter(DisplayUnits::isEnglish).isPresent();
  }

  /** The same request for another name of the station. */
  public ReportRequest of(StationSelector other) {
    boolean isBare = other.network().isEmpty() && !other.station().contains("/");
    String name = isBare ? other.station() : other.network() + "/" + other.station();
    return new ReportRequest(
        name, month, year, units, zone, dayStarts, basePeriod, maxMissing, asOfCommit, nowMicros);
  }

  /** The same request at a past state, whose clock decides which days are finished. */
  public ReportRequest asOf(AsOf.Found past) {
    return new ReportRequest(
        station,
        month,
        year,
        units,
        zone,
        dayStarts,
        basePeriod,
        maxMissing,
        past.commit(),
        past.clockMicros());
  }

  /** All times of the station that the request names. */
  public Selection selection() {
    return Selection.ALL.withStations(List.of(StationSelector.parse(station)));
  }

  /**
   * Throws {@link NoDataException}, or {@link InvalidQueryException} if the id is ambiguous.
   *
   * @param sites the stations of the {@link #selection} that have rows
   * @param isListed whether the selection has any station, with or without rows
   */
  public ReportStation only(List<ReportStation> sites, boolean isListed) {
    if (sites.isEmpty()) {
      throw new NoDataException(
          "station",
          "'%s' %s; 'mesohub stations' lists the stations and their periods of record"
              .formatted(station, isListed ? "has no rows" : "is unknown"));
    }
    if (sites.stream().map(site -> site.key().network()).distinct().count() == 1) {
      // A stopped copy may still list the id as a former one, after its owner has released it.
      String id = StationSelector.parse(station).station();
      for (ReportStation site : sites) {
        if (site.key().hasId(id)) {
          return site;
        }
      }
    }
    if (sites.size() > 1) {
      String keys =
          sites.stream().map(site -> site.key().toString()).collect(Collectors.joining(", "));
      String text = "'%s' is in several networks; name one of %s".formatted(station, keys);
      throw new InvalidQueryException(Notice.plain(Severity.ERROR, text).at("station"));
    }
    return sites.get(0);
  }

  /**
   * The daily statistics of all figures and of the whole record, which contain the {@link #reads}.
   */
  public StatisticsOptions statistics(ReportStation site) {

    StatisticsOptions daily = ofRecord("day").statistics();
    if (changesZone(site)) {
      daily.zone =
          zone(site, located(site).inMainZone(period -> zone(site, period), this::range)).getId();
    }
    daily.selection = site.selection();
    daily.statistics = Stream.concat(daily.statistics.stream(), Stream.of("trace")).toList();
    return daily;
  }

  /**
   * The daily statistics that the report is made of. Records and ranks need the whole record of
   * temperature and precipitation. Wind and snow need other years only for their normals, or if a
   * station has nothing else to show from when to when it has reported.
   *
   * @param local the zone of the station's days
   */
  public List<StatisticsOptions> reads(ReportStation site, ZoneId local) {
    StatisticsOptions record = statistics(site);
    boolean hasRanked =
        site.variables().stream()
            .anyMatch(
                id -> id.startsWith("air_temperature") || id.equals(PlainNames.PRECIPITATION));
    if (!hasRanked
        || site.variables().stream().noneMatch(Figure.UNRANKED::containsValue)
        || BasePeriod.parse(basePeriod).allowsNormals(site.rows())) {
      return List.of(record);
    }

    // A part of the record may have another zone than the whole, unless the reads name one.
    if (record.zone.equals(zone)
        && located(site).selected().stream()
            .anyMatch(period -> !zone(site, period).normalized().equals(local.normalized()))) {
      return List.of(record);
    }

    Predicate<String> isUnranked = name -> Figure.UNRANKED.containsValue(name.split("\\.", 2)[0]);
    StatisticsOptions own = statistics(site);
    own.variables = record.variables.stream().filter(isUnranked).toList();
    own.from = firstDay(local).minusDays(MARGIN_DAYS).toString();
    own.to = firstDay(local).plusMonths(months()).plusDays(MARGIN_DAYS).toString();
    record.variables = record.variables.stream().filter(isUnranked.negate()).toList();
    return List.of(record, own);
  }

  /**
   * Whether the requested zone of a station varies over its record. If so, the zone of the report's
   * month or year applies to the whole record, and a note says so.
   */
  boolean changesZone(ReportStation site) {
    return located(site).selected().stream()
            .map(period -> zone(site, period).normalized())
            .distinct()
            .count()
        > 1;
  }

  private static StationTimeline located(ReportStation site) {
    return site.timeline()
        .during(site.rows())
        .where(period -> period.hasPosition() || !period.timeZone().isEmpty());
  }

  private ZoneId zone(ReportStation site, Period period) {
    return StationZones.of(zone, site.key(), period);
  }

  /** The month or year. */
  public TimeRange range(ZoneId local) {
    var start = firstDay(local).atStartOfDay(local);
    return new TimeRange(
        start.toEpochSecond() * 1_000_000, start.plusMonths(months()).toEpochSecond() * 1_000_000);
  }

  LocalDate firstDay(ZoneId local) {
    return YearMonth.parse(period(local) + (isYear() ? "-01" : "")).atDay(1);
  }

  private int months() {
    return isYear() ? 12 : 1;
  }

  /** The position of {@code trace} in the values of the {@link #statistics}. */
  int tracePosition() {
    return ofRecord("day").statistics().statistics.size();
  }

  boolean isYear() {
    return !year.isEmpty();
  }

  String unitOfTime() {
    return isYear() ? "year" : "month";
  }

  List<Figure> figures() {
    return isEnglish() ? Figure.ENGLISH : Figure.METRIC;
  }

  LocalDate today(ZoneId local) {
    return LocalDate.ofInstant(Instant.ofEpochMilli(nowMicros / 1_000), local);
  }

  /** {@code 2024-05} or {@code 2024}. */
  String period(ZoneId local) {
    if (isYear()) {
      return year.equals(LAST) ? Integer.toString(today(local).getYear() - 1) : year;
    }
    return month.isEmpty() || month.equals(LAST)
        ? YearMonth.from(today(local)).minusMonths(1).toString()
        : month;
  }

  /** The figures of the whole record. */
  IndexRequest ofRecord(String every) {
    return new IndexRequest(options(every), nowMicros);
  }

  /** The figures of a month or year, with their normals and departures. */
  IndexRequest withNormals(String every, String period, String base) {
    StatisticsOptions options = options(every);
    options.from = period;
    options.to =
        period.contains("-")
            ? YearMonth.parse(period).plusMonths(1).toString()
            : Integer.toString(Integer.parseInt(period) + 1);
    options.departure = true;
    options.basePeriod = base;
    return new IndexRequest(options, nowMicros);
  }

  /** All requests have the same indices, so that the same daily statistics serve them. */
  private StatisticsOptions options(String every) {
    var options = new StatisticsOptions();
    options.indices = figures().stream().map(Figure::index).toList();
    options.every = every;
    options.units = units;
    options.zone = zone;
    options.dayStarts = dayStarts;
    options.maxMissing = maxMissing;
    options.asOfCommit = asOfCommit;
    return options;
  }
}
