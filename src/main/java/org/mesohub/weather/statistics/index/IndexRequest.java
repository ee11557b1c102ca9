package org.mesohub.weather.statistics.index;

import static org.mesohub.weather.statistics.StatisticsRequest.refuse;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.UnitSystem;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.Period;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.storage.scan.UnitChoice;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.weather.statistics.Assumptions;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.Stage;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsOption;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Subject;
import org.mesohub.weather.statistics.Timing;
import org.mesohub.weather.statistics.Workers;
import org.mesohub.weather.statistics.precipitation.Reports;
import org.mesohub.weather.statistics.time.Every;
import org.mesohub.weather.statistics.time.Micros;

/** A validated request for indices. */
public final class IndexRequest {

  private static final long YEAR = 366 * Micros.DAY;
  private static final String LEFT_OUT = "_normal_without_";

  /**
   * A selected station.
   *
   * @param rows from its first row to its last
   * @param variables those that it has values of at any time
   */
  public record Site(
      StationKey key, StationTimeline timeline, TimeRange rows, List<String> variables) {}

  final List<Index> indices;
  final Timing timing;
  final BasePeriod base;
  final MissingDays missingDays;

  /** Rounded down, so that results can be cached. */
  final long nowMicros;

  /** Metres; NaN if the request states none. */
  final double windHeight;

  final DisplayUnits unitSystem;
  final boolean isHourly;
  final boolean isYearly;

  /** Whether the range is the one period. */
  final boolean isWhole;

  final boolean isNormals;
  final boolean hasDepartures;
  final boolean accumulates;

  /** Those of the daily statistics. */
  final List<String> variables;

  private final List<Measure> measures;
  private final StatisticsOptions options;

  /** What the request leaves to a default: whole periods. */
  public List<Notice> assumptions() {
    return Assumptions.ofIndices(timing, accumulates);
  }

  /** Fills in the defaults of the options. Throws {@link InvalidQueryException}. */
  public IndexRequest(StatisticsOptions options, long nowMicros) {
    this.options = options;
    options.every = options.every.isEmpty() ? "year" : options.every;

    this.timing = Timing.of(options, nowMicros);
    this.nowMicros = nowMicros - Math.floorMod(nowMicros, 15 * Micros.MINUTE);
    Every every = timing.every();
    this.isHourly = every.unit() == Every.Unit.SECONDS;
    this.isWhole = every.unit() == Every.Unit.ALL;
    this.accumulates = options.accumulate;
    this.isYearly = every.equals(Every.YEAR) && !accumulates;
    this.isNormals = options.normals;
    this.hasDepartures = options.departure;
    this.unitSystem =
        DisplayUnits.parse(options.units)
            .orElseGet(() -> DisplayUnits.of(unitSystem(options.units)));
    this.base = BasePeriod.parse(options.basePeriod);
    this.missingDays = MissingDays.parse(options.maxMissing);
    this.windHeight = options.windHeight == 0 ? Double.NaN : options.windHeight;
    this.indices = indices(options.indices);
    this.variables =
        elements()
            .flatMap(one -> one.needs().stream())
            .flatMap(List::stream)
            .map(this::input)
            .distinct()
            .toList();
    this.measures =
        Stream.concat(elements().flatMap(one -> one.measures().stream()), Stream.of(Measure.COUNT))
            .distinct()
            .sorted()
            .toList();
    checkOptions();
    checkPeriods(every);
  }

  private static UnitSystem unitSystem(String units) {
    UnitChoice choice = UnitChoice.parse(units.isEmpty() ? "metric" : units);
    UnitSystem system = Objects.requireNonNullElse(choice.system(), UnitSystem.DICTIONARY);
    refuse(
        !choice.byVariable().isEmpty() || system == UnitSystem.DICTIONARY,
        "units: indices are in metric or english units; choose one of these");
    return system;
  }

  private List<Index> indices(List<String> texts) {
    refuse(
        texts.isEmpty() || texts.size() > StatisticsRequest.NAMES_MAX,
        "index: name 1 to 100 indices, such as FD,CDD,Rx5day, or all");
    var all = new ArrayList<Index>();
    var names =
        new HashSet<>(
            List.of("network", "station", "period", "coverage", "basis", "start", "end", "zone"));
    for (String text : texts) {
      for (Index index : Index.parse(text, unitSystem)) {
        boolean isAnnual = index.operation() == Operation.SEASON;
        boolean fits = !isAnnual || (isYearly && !options.fromStart);
        refuse(
            !fits && !Index.isCore(text),
            "index: "
                + index.name()
                + " needs whole years from January; use every year, without accumulate or from-start");
        if (fits && !all.contains(index)) {
          refuse(
              !names.add(index.name()),
              "index: two columns are named " + index.name() + "; name one as in hot=count(TX>30)");
          all.add(index);
        }
      }
    }
    return List.copyOf(all);
  }

  private Stream<Element> elements() {
    return indices.stream().map(Index::element);
  }

  private void checkOptions() {
    refuse(
        !options.variables.isEmpty()
            || !options.statistics.isEmpty()
            || !options.selection.where().isEmpty(),
        "index: var, stat and where do not apply; write the index as in count(wind_speed.max>15)");
    refuse(
        !options.base.isEmpty() || !options.cap.isEmpty(),
        "base, cap: write them in the index, as in GDD50F-86F");
    options.sectors = 0; // Released clients may send it, and it has no effect.
    StatisticsOption.checkApplicable(options, true);
    refuse(
        !options.basePeriod.isEmpty() && !needsBase(),
        "base-period: needs normals, departure or an index with a percentile");
    refuse(
        options.windHeight != 0
            && !(windHeight >= Evaporation.WIND_HEIGHT_MIN && windHeight <= 100 && needsSite()),
        "wind-height: needs ET0, ETos or ETrs, and lies between 0.5 and 100 metres");
  }

  private void checkPeriods(Every every) {
    refuse(timing.isDailyCycle(), "every: hour-of-day applies only to stats; use day or longer");
    refuse(
        isHourly
            && (every.count() != 3_600
                || needsBase()
                || accumulates
                || options.fromStart
                || indices.stream()
                    .map(Index::operation)
                    .anyMatch(one -> one.takesDays() || one.result == Operation.Result.DATE)
                || !elements().allMatch(Evaporation.ELEMENTS::contains)),
        "every: indices need whole days; only ET0, ETos, ETrs and VPD also take hour, without dates, windows, normals or accumulate");
    refuse(
        isNormals
            && (hasDepartures
                || accumulates
                || !timing.within().equals(TimeRange.ALL)
                || !options.from.isEmpty()
                || !options.to.isEmpty()),
        "normals: their years are set by base-period, as in 1991-2020; for the normals of a range, leave out normals and use departure");
    refuse(
        isNormals && (options.fromStart || !every.recursEachYear()),
        "normals: periods must recur each year; use every day, month, season or year");
    refuse(
        accumulates && (isWhole || every.seconds() > Every.YEAR.seconds()),
        "accumulate: totals restart each year; use every day, week or month");
    var periods = timing.in(ZoneOffset.UTC);
    long step = isHourly ? Micros.HOUR : Micros.DAY;
    long end = Math.min(periods.range().toMicros(), nowMicros);
    refuse(
        periods.hasStart() && (end - periods.range().fromMicros()) / step > StationDays.STEPS_MAX,
        "from: the range is longer than %s years; shorten it".formatted(isHourly ? "41" : "1,000"));
  }

  boolean needsBase() {
    return isNormals || hasDepartures || indices.stream().anyMatch(Index::needsBase);
  }

  private boolean needsSite() {
    return elements().anyMatch(Evaporation::needsSite);
  }

  /** The variable of an element of the daily summary; any other name is unchanged. */
  static String plain(String name) {
    return Subject.ofElement(name).map(Subject::variable).orElse(name);
  }

  /** Hours are made of the samples, and days of the daily summary. */
  String input(String name) {
    return isHourly ? plain(name) : name;
  }

  /** The position of a statistic in the daily rows. */
  public int position(Measure measure) {
    return measures.indexOf(measure);
  }

  /** The share of a day that a statistic needs. */
  double coverageMin(Measure measure) {
    return StatisticsRequest.coverageForNormals(
        options.minCoverage, measure.is(Measure.Trait.TOTAL));
  }

  /** The request for the statistics that the {@link #stage} takes. */
  public StatisticsOptions statistics() {
    var daily = new StatisticsOptions();
    Selection keys = options.selection;
    TimeRange read = read();
    // Dates cut no day in any zone.
    daily.from =
        isHourly || read.fromMicros() == TimeRange.TIME_MIN_MICROS ? "" : date(read.fromMicros());
    daily.to =
        isHourly || read.toMicros() == TimeRange.TIME_END_MICROS ? "" : date(read.toMicros());
    var rows =
        isHourly
            ? read
            : new TimeRange(read.fromMicros() - 2 * Micros.DAY, read.toMicros() + 2 * Micros.DAY)
                .intersect(TimeRange.ALL);
    daily.selection = new Selection(rows, keys.stations(), keys.networks(), keys.bbox(), List.of());
    daily.variables = variables;
    daily.statistics = measures.stream().map(one -> one.name().toLowerCase(Locale.ROOT)).toList();
    daily.every = isHourly ? "hour" : "day";
    daily.zone = options.zone;
    daily.dayStarts = options.dayStarts;
    daily.units = "metric";
    daily.minCoverage = "0";
    daily.quality = options.quality;
    daily.derive = options.derive;
    daily.cadence = options.cadence;
    daily.asOfCommit = options.asOfCommit;
    daily.raw = options.raw;
    return daily;
  }

  private static String date(long midnight) {
    return LocalDate.ofEpochDay(Math.floorDiv(midnight, Micros.DAY)).toString();
  }

  /** Whole periods and the base period, with the days beside them that some index looks at. */
  private TimeRange read() {
    TimeRange periods = isWhole ? timing.widest() : timing.wholePeriods();
    long from = periods.fromMicros();
    long to = periods.toMicros();
    if (needsBase()) {
      // A winter of the first year begins in the year before.
      long first = base.days().from() * Micros.DAY - YEAR;
      long end = base.days().to() * Micros.DAY;
      from = isNormals ? first : Math.min(from, first);
      to = isNormals ? end : Math.max(to, end);
    }
    boolean spans = isYearly && has(Set.of(Operation.SPELL, Operation.SPELL_END));
    int before = indices.stream().mapToInt(Index::days).max().orElse(0) + 3;
    int after = has(Set.of(Operation.SEASON)) ? 187 : 3;
    // Whole days, so that the statistics of a range that moves with the clock stay cached.
    return new TimeRange(
            spans
                ? TimeRange.TIME_MIN_MICROS
                : (Math.floorDiv(from, Micros.DAY) - before) * Micros.DAY,
            (Math.floorDiv(to, Micros.DAY) + after + 1) * Micros.DAY)
        .intersect(TimeRange.ALL);
  }

  private boolean has(Set<Operation> operations) {
    return indices.stream().map(Index::operation).anyMatch(operations::contains);
  }

  /** Throws {@link InvalidQueryException} if an index can have a value at none of some stations. */
  public void check(List<Site> sites) {
    for (Index index : sites.isEmpty() ? List.<Index>of() : indices) {
      for (List<String> inputs : index.element().needs()) {
        List<String> needed =
            inputs.stream()
                .flatMap(one ->
                    Subject.ofElement(one).map(Subject::variables).orElse(List.of(one)).stream())
                .distinct()
                .toList();
        if (sites.stream().noneMatch(site -> needed.stream().anyMatch(id -> has(site, id)))) {
          throw new InvalidQueryException(
              ReadCode.INDEX_LACKS_VARIABLE
                  .of(index.name(), anyOf(needed), lack(sites))
                  .at("index"));
        }
      }
    }
    if (needsSite()) {
      require(sites, "a position", "--lat and --lon", period -> period.hasPosition());
      require(
          sites,
          "an elevation",
          "--elevation",
          period -> !Double.isNaN(StationTimeline.metres(period)));
    }
    if (needsBase()
        && !sites.isEmpty()
        && sites.stream().noneMatch(one -> base.isSpannedBy(one.rows))) {
      Site longest =
          sites.stream()
              .max(Comparator.comparingLong(one -> Micros.length(one.rows)))
              .orElseThrow();
      BasePeriod whole = BasePeriod.wholeYears(longest.rows);
      throw new InvalidQueryException(
          ReadCode.RECORD_TOO_SHORT
              .of(
                  base.toString(),
                  longest.key,
                  BasePeriod.year(longest.rows.fromMicros()),
                  BasePeriod.year(longest.rows.toMicros() - 1),
                  whole.years() > 1
                      ? "set base-period to " + whole
                      : "they need at least two whole years, so leave them out")
              .at("base-period"));
    }
  }

  private static Argument anyOf(List<String> variables) {
    return variables.stream()
        .<Argument>map(Argument.Variable::new)
        .reduce((one, other) -> new Argument.Nested(ReadCode.EITHER.of(one, other)))
        .orElseThrow();
  }

  private static String lack(List<Site> sites) {
    return sites.size() == 1
        ? "station " + sites.get(0).key + " lacks"
        : "all " + sites.size() + " stations lack";
  }

  private static void require(List<Site> sites, String what, String flags, Predicate<Period> has) {
    if (!sites.isEmpty()
        && sites.stream().flatMap(site -> site.timeline.selected().stream()).noneMatch(has)) {
      throw new InvalidQueryException(
          ReadCode.INDEX_LACKS_SITE.of(what, lack(sites), flags).at("index"));
    }
  }

  private boolean has(Site site, String variable) {
    if (variable.equals(Subject.PRECIPITATION)) {
      return Stream.concat(Reports.VARIABLES.stream(), Stream.of(Reports.METAR))
          .anyMatch(site.variables::contains);
    }
    return site.variables.contains(variable)
        || Derived.named(variable).filter(one -> options.derive || !one.isMeasured()).isPresent();
  }

  public Stage stage(List<Site> sites) {
    return stage(sites, Workers.NONE, 0);
  }

  /**
   * @param roundBytes heap for the stations that the workers compute together
   */
  public Stage stage(List<Site> sites, Workers workers, long roundBytes) {
    return new IndexStage(
        this,
        sites.stream().collect(Collectors.toMap(Site::key, Site::timeline)),
        workers,
        roundBytes);
  }

  /** The positions of the indices in which incomplete days count, by the basis of a result row. */
  public BitSet incomplete(String basis) {
    var positions = new BitSet();
    if (basis.contains("incomplete")) {
      List<String> words = List.of(basis.split(" ", -1));
      for (int i = 0; i < indices.size(); i++) {
        positions.set(i, words.contains(indices.get(i).element().incomplete()));
      }
    }
    return positions;
  }

  /** Whether the index at a position is made of a variable of the {@link #statistics}. */
  public boolean reads(int position, String variable) {
    return indices.get(position).element().needs().stream()
        .flatMap(List::stream)
        .anyMatch(variable::equals);
  }

  /** The word of a basis that names what the normal of the index at a position leaves out. */
  String leftOutWord(int position, List<String> labels) {
    return indices.get(position).name() + LEFT_OUT + String.join("+", labels);
  }

  /**
   * The years and months, such as {@code 2023} or {@code 2023-06}, that the normal of the index at
   * a position leaves out, by the basis of a result row.
   */
  public List<String> leftOut(int position, String basis) {
    String start = leftOutWord(position, List.of());
    return Stream.of(basis.split(" ", -1))
        .filter(word -> word.startsWith(start))
        .flatMap(word -> Stream.of(word.substring(start.length()).split("\\+", -1)))
        .toList();
  }

  /** The columns of the rows of the {@link #stage}. */
  public List<IndexColumn> columns() {
    var columns = new ArrayList<IndexColumn>();
    for (Index index : indices) {
      boolean isDate = index.operation().result == Operation.Result.DATE;
      String unit = unit(index);
      var normal = isDate ? IndexColumn.Kind.CALENDAR_DAY : IndexColumn.Kind.NUMBER;
      columns.add(
          new IndexColumn(
              index.name(), unit, isDate && !isNormals ? IndexColumn.Kind.DATE : normal));
      if (hasDepartures) {
        columns.add(new IndexColumn(index.name() + "_normal", unit, normal));
        columns.add(
            new IndexColumn(
                index.name() + "_departure", isDate ? "d" : unit, IndexColumn.Kind.NUMBER));
      }
    }
    return columns;
  }

  private String unit(Index index) {
    return switch (index.operation().result) {
      case VALUE -> index.element().unitIn(unitSystem);
      case DAYS -> isHourly ? "h" : "d";
      case PERCENT -> "%";
      case DATE -> "";
    };
  }

  /** The {@link #columns} as those of statistics: plain numbers. */
  public List<Statistic> statisticColumns() {
    return columns().stream().map(one -> new Statistic(one.name(), Measure.MEAN, 0)).toList();
  }

  /** Everything that a result depends on beside the statistics and the stations. */
  public String cacheKey() {
    boolean isPast = read().toMicros() < nowMicros;
    return List.of(StatisticsOption.cacheKey(options), timing, isPast ? 0 : nowMicros).toString();
  }
}
