package org.mesohub.weather.statistics;

import java.time.ZoneOffset;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.Conditions;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.UnitChoice;
import org.mesohub.storage.scan.derived.Derived;
import org.mesohub.weather.statistics.precipitation.Reports;
import org.mesohub.weather.statistics.time.Every;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** A validated request for statistics. Immutable. */
public final class StatisticsRequest {

  /** The most variables, and the most statistics, of a request. */
  public static final int NAMES_MAX = 100;

  /** Rows that are further from a day do not affect its summary. */
  public static final long DAY_MARGIN = 50 * Micros.HOUR;

  /** Increase it whenever a release computes other statistics from the same rows. */
  public static final int REVISION = 18;

  private static final int SECTORS = 16;
  private static final long PERIODS_MAX = 200_000_000;

  private final Selection selection;
  private final long asOfCommit;
  private final Timing timing;
  private final WindRose rose;
  private final List<Subject> subjects;
  private final List<Statistic> statistics;
  private final List<Statistic> computed;
  private final UnitChoice units;
  private final Quality quality;
  private final RuleMode rules;
  private final boolean derive;
  private final double minCoverage;
  private final double dayCoverage;
  private final long cadence;
  private final boolean empty;
  private final boolean normals;
  private final @Nullable Threshold base;
  private final @Nullable Threshold cap;
  private final String optionsKey;

  /** The zone, the start of a day and the cadence, as written. */
  final List<String> calendarOptions;

  /** Throws {@link InvalidQueryException} that says what would work. */
  public StatisticsRequest(StatisticsOptions options, long nowMicros) {
    this(options, nowMicros, true);
  }

  /**
   * @param untilNow whether periods in progress are measured up to the clock, which is then part of
   *     the {@link #cacheKey}
   */
  public StatisticsRequest(StatisticsOptions options, long nowMicros, boolean untilNow) {
    Timing whole = OptionParser.timing(options, nowMicros);
    // A normal must not take the month in progress for a whole one.
    timing = untilNow && !options.normals ? whole.measuredUntil(nowMicros) : whole;
    rose =
        new WindRose(options.sectors == 0 ? SECTORS : options.sectors, List.copyOf(options.speeds));
    List<Statistic> named = OptionParser.statistics(options.statistics, rose);
    subjects =
        OptionParser.subjects(options.variables, named, !options.selection.where().isEmpty());
    asOfCommit = options.asOfCommit;
    normals = options.normals;
    base = Threshold.parse("base", options.base);
    cap = Threshold.parse("cap", options.cap);
    statistics =
        explained(
            named.isEmpty() ? OptionParser.statistics(defaults(subjects, normals), rose) : named);
    computed = normals ? Normals.inputs(statistics) : statistics;
    units = UnitChoice.parse(options.units.isEmpty() ? "source" : options.units);
    selection = Conditions.inUnits(options.selection, units);
    quality = options.quality;
    rules = options.raw ? RuleMode.RAW : rulesOf(subjects);
    derive = options.derive;
    minCoverage =
        OptionParser.minCoverage(
            options.minCoverage, normals, has(one -> one.is(Measure.Trait.TOTAL)));
    dayCoverage = coverageForNormals(options.minCoverage, false);
    cadence = OptionParser.cadence(options.cadence);
    empty = options.empty;
    calendarOptions = List.of(options.zone, options.dayStarts, options.cadence);
    optionsKey = StatisticsOption.cacheKey(options);
    StatisticsOption.checkApplicable(options, false);
    checkMeaning();
    checkCombination();
  }

  /**
   * Statistics of the reports of precipitation themselves need those of bad days removed from the
   * rows.
   */
  private static RuleMode rulesOf(List<Subject> subjects) {
    List<Subject> rain =
        subjects.stream().filter(one -> Subject.isPrecipitation(one.variable())).toList();
    return !rain.isEmpty() && rain.stream().allMatch(one -> one.kind() == Subject.Kind.AMOUNT)
        ? RuleMode.FOR_TOTALS
        : RuleMode.WITHOUT_BAD;
  }

  /** The greatest amount comes with the time in which it fell, and degree days with their base. */
  private List<Statistic> explained(List<Statistic> requested) {
    var all = new LinkedHashSet<>(requested);
    if (has(Subject.Kind.AMOUNT) && requested.contains(Statistic.of(Measure.MAX))) {
      all.add(Statistic.of(Measure.MAX_HOURS));
    }
    for (Statistic one : requested) {
      if (one.measure().isDegreeDays()) {
        all.add(new Statistic(one.name() + Statistic.BASE, one.measure(), 0));
      }
      if (one.measure() == Measure.GDD && cap != null) {
        all.add(new Statistic(one.name() + Statistic.CAP, one.measure(), 0));
      }
    }
    return List.copyOf(all);
  }

  private static List<String> defaults(List<Subject> subjects, boolean normals) {
    Stream<String> names =
        subjects.stream().flatMap(one -> one.defaultStatistics().stream()).distinct();
    return normals
        ? names
            .filter(name -> !name.startsWith("vector_") && !name.equals("trace"))
            .map(name -> name.equals("min") || name.equals("max") ? "mean_" + name : name)
            .toList()
        : Stream.concat(names, Stream.of("count")).toList();
  }

  /** Each statistic must apply to some variable, and some statistic to each variable. */
  private void checkMeaning() {
    for (Statistic statistic : statistics) {
      if (subjects.stream().noneMatch(one -> statistic.measure().appliesTo(one.kind()))) {
        throw meaningless(statistic, subjects.get(0));
      }
    }
    for (Subject subject : subjects) {
      if (!has(measure -> measure.appliesTo(subject.kind()))) {
        throw meaningless(statistics.get(0), subject);
      }
    }
  }

  private static InvalidQueryException meaningless(Statistic statistic, Subject subject) {
    return new InvalidQueryException(
        "stat: %s has no meaning for %s; use %s"
            .formatted(
                statistic.name(),
                subject.name(),
                Measure.list(one -> one.appliesTo(subject.kind()))));
  }

  private void checkCombination() {
    Every every = timing.every();
    refuse(quality == Quality.MARK, "qc: statistics cannot mark values; use remove or keep");
    refuse(
        normals && (timing.fromStart() || !every.recursEachYear()),
        "normals: periods must recur each year; use every day, month, season or year");
    refuse(
        normals
            && (has(Subject.Kind.DIRECTION)
                || has(one -> one.isTime() || one.pooling == Measure.Pooling.DIRECTION)),
        "normals: times and directions have no normal; leave them out, or use the rose of wind");
    refuse(
        normals && !selection.where().isEmpty(),
        "where: a normal would omit the years without a match; leave out normals, and average the result");
    if (timing.isDailyCycle()) {
      refuse(
          empty || readsDays() || has(one -> one.isDaily() || one.is(Measure.Trait.CONSECUTIVE)),
          "every: hour-of-day has no empty periods, statistics of days or times between values; leave them out");
      requireExtremes(has(Subject.Kind.AMOUNT) ? statistics : List.of(), "hour-of-day");
    }
    refuse(normals && empty, "empty: does not apply to normals; their column years shows gaps");
    refuse(
        has(Measure::isDaily) && every.unit() == Every.Unit.SECONDS,
        "every: " + Measure.list(Measure::isDaily) + " need whole days; use day or longer");
    refuse(
        readsDays() && every.unit() == Every.Unit.SECONDS && every.count() < 86_400,
        "every: the daily summary needs whole days; use day or longer, or the plain variable");
    refuse(
        has(Subject.Kind.AMOUNT) && !selection.where().isEmpty(),
        "where: totals need consecutive reports; remove the condition and filter the result");
    refuse(
        base != null && !has(Measure::isDegreeDays), "base: needs the statistic hdd, cdd or gdd");
    refuse(
        rose.sectors() != SECTORS && !has(one -> one == Measure.ROSE),
        "sectors: needs the statistic rose");
    refuse(
        cadence != 0 && subjects.stream().allMatch(one -> one.kind() == Subject.Kind.AMOUNT),
        "cadence: the coverage of totals comes from their intervals; leave it out");
    refuse(cap != null && !has(one -> one == Measure.GDD), "cap: needs the statistic gdd");
    refuse(
        !rose.speeds().isEmpty()
            && (has(Subject.Kind.DIRECTION) || !has(one -> one == Measure.ROSE)),
        "speeds: needs the variable wind and the statistic rose");
  }

  /** The time of an extreme can be pooled only with the extreme. */
  static void requireExtremes(List<Statistic> columns, String option) {
    for (int i = 0; i < columns.size(); i++) {
      refuse(
          Pool.describesExtreme(columns.get(i).measure()) && Pool.extremeOf(columns, i) < 0,
          "stat: with %s, %s needs its extreme; add min or max"
              .formatted(option, columns.get(i).name()));
    }
  }

  /** The share of a period that a mean or a sum needs, by an option {@code min-coverage}. */
  @Internal
  public static double coverageForNormals(String option, boolean sums) {
    return OptionParser.minCoverage(option, true, sums);
  }

  /** Throws {@link InvalidQueryException} if a request is wrong. */
  public static void refuse(boolean wrong, String message) {
    if (wrong) {
      throw new InvalidQueryException(message);
    }
  }

  private boolean has(Subject.Kind kind) {
    return subjects.stream().anyMatch(subject -> subject.kind() == kind);
  }

  /** Whether it adds up precipitation. */
  public boolean totalsRain() {
    return subjects.stream()
        .anyMatch(
            one -> one.kind() == Subject.Kind.AMOUNT && Subject.isPrecipitation(one.variable()));
  }

  /** Whether some requested statistic is of a kind. */
  public boolean has(Predicate<Measure> kind) {
    return has(statistics, kind);
  }

  /** Whether some of the {@link #computed} statistics is of a kind. */
  @Internal
  public boolean computes(Predicate<Measure> kind) {
    return has(computed, kind);
  }

  private static boolean has(List<Statistic> some, Predicate<Measure> kind) {
    for (Statistic statistic : some) {
      if (kind.test(statistic.measure())) {
        return true;
      }
    }
    return false;
  }

  /** The rows to aggregate, with a margin for values over an interval, counters and cadences. */
  public Query query() {
    TimeRange range = timing.widest();
    boolean amounts = has(Subject.Kind.AMOUNT);
    long period = Math.min(Micros.length(range), timing.every().seconds() * Micros.SECOND);
    long margin =
        amounts ? Reports.MARGIN : period >= 23 * Micros.HOUR || readsDays() ? DAY_MARGIN : 0;
    long after = Math.max(Math.min(margin, Reports.MARGIN_AFTER), Micros.DAY / 2);
    var read = new TimeRange(range.fromMicros() - margin, range.toMicros() + after);
    var variables = new LinkedHashSet<String>();
    for (Subject subject : subjects) {
      variables.addAll(subject.variables());
      variables.addAll(extremes(subject));
      subject.namesake().ifPresent(own -> variables.add(own.variable()));
      if (subject.kind() != Subject.Kind.WIND_SPEED || has(Measure::isWind)) {
        variables.add(subject.companion());
      }
    }
    variables.remove("");
    if (amounts) {
      variables.add(Reports.FLAGS);
    }

    variables.add(Day.TABLE_DATE.variable());
    if (removesValues()) {
      variables.add(Quality.FAILED_CHECKS.variable());
    }
    var rows = selection.withRange(read.intersect(TimeRange.ALL));
    return Query.builder(rows)
        .asOfCommit(asOfCommit)
        .variables(List.copyOf(variables))
        .quality(quality)
        .rules(rules)
        .hint(ScanHint.BY_STATION)
        .build();
  }

  /**
   * The element of the daily summary that has the reported extremes of a subject's samples; empty
   * if none is needed. Conditions select samples, so no reported extreme counts with them.
   *
   * @param sign 1 for the maxima, -1 for the minima
   */
  @Internal
  public Optional<Subject> reportedExtremes(Subject subject, int sign) {
    Measure.Trait side = sign > 0 ? Measure.Trait.OF_MAXIMA : Measure.Trait.OF_MINIMA;
    return selection.where().isEmpty() && computes(one -> one.is(side) && !one.isDegreeDays())
        ? subject.reported(sign > 0 ? "max" : "min")
        : Optional.empty();
  }

  /** Whether the reported extremes of its periods are those of the daily summary. */
  @Internal
  public boolean hasSummaryExtremes() {
    return isByDays() && Micros.length(timing.widest()) >= 23 * Micros.HOUR;
  }

  /** The variables that give the extremes of a subject's summaries; empty if none is needed. */
  @Internal
  public List<String> extremes(Subject subject) {
    return computes(Measure::needsExtremes) || subject.kind() == Subject.Kind.DAILY_EXTREMES
        ? Subject.extremes(subject.variable())
        : List.of();
  }

  /** The rows that make the result depend on the clock, without conditions; null if none can. */
  public @Nullable Query rowsInProgress() {
    TimeRange range = timing.inProgress();
    return range.isEmpty()
        ? null
        : Query.builder(
                new Selection(range, selection.stations(), selection.networks(), null, List.of()))
            .variables(Query.KEYS_ONLY)
            .asOfCommit(asOfCommit)
            .limit(1)
            .build();
  }

  /** The variables to derive; those that no instrument measures always are. */
  public List<Derived> derived() {
    return Stream.concat(
            subjects.stream().flatMap(subject -> Derived.named(subject.variable()).stream()),
            selection.where().stream().flatMap(condition -> Derived.testedBy(condition).stream()))
        .filter(one -> derive || !one.isMeasured())
        .distinct()
        .toList();
  }

  /** Whether {@link StationFacts} are needed. */
  public boolean needsStations() {
    return empty || timing.zone().dependsOnStation() || timing.every().seconds() < 3_600;
  }

  /** Throws {@link InvalidQueryException} if these stations have too many periods. */
  public void checkSize(List<StationFacts> stations) {
    TimeRange range = timing.widest();
    Periods bounds = timing.in(ZoneOffset.UTC);
    double seconds = 0;
    for (StationFacts station : stations) {
      var own =
          new TimeRange(
              empty && bounds.hasStart() ? range.fromMicros() : station.firstMicros(),
              empty && bounds.hasEnd() ? range.toMicros() : station.lastMicros());
      seconds += Math.max(0, Micros.length(own.intersect(range)) / 1e6);
    }
    double periods = seconds * subjects.size() / timing.every().seconds();
    refuse(
        periods > PERIODS_MAX,
        String.format(
            Locale.ROOT,
            "every: %,d stations have about %,.0f periods, and the limit is %,d; use a longer period, a shorter range or fewer stations",
            stations.size(),
            periods,
            PERIODS_MAX));
  }

  /** The statistics of a result row. */
  public List<Statistic> columns() {
    return normals ? Normals.columns(statistics) : statistics;
  }

  /** The statistics of each period. */
  @Internal
  public List<Statistic> computed() {
    return computed;
  }

  /** Whether values that fail a check are left out. */
  @Internal
  public boolean removesValues() {
    return quality == Quality.REMOVE;
  }

  public Selection selection() {
    return selection;
  }

  public UnitChoice units() {
    return units;
  }

  public WindRose rose() {
    return rose;
  }

  /** Microseconds between reports; 0 to detect it. */
  public long cadence() {
    return cadence;
  }

  /**
   * @param unit of the result
   */
  public Threshold base(Measure degreeDays, String unit) {
    return Objects.requireNonNullElse(
        base, DegreeDays.defaultBase(degreeDays == Measure.GDD, unit));
  }

  public @Nullable Threshold cap() {
    return cap;
  }

  List<Subject> subjects() {
    return subjects;
  }

  Timing timing() {
    return timing;
  }

  /** The requested times in every zone that may apply, without the margins of {@link #query}. */
  public TimeRange widestRange() {
    return timing.widest();
  }

  /** The coverage from which a day of the daily summary is complete. */
  @Internal
  public double dayCoverage() {
    return dayCoverage;
  }

  /** Whether its periods consist of days, of which only the range may cut one. */
  @Internal
  public boolean isByDays() {
    return timing.every().unit() != Every.Unit.SECONDS && !timing.isDailyCycle();
  }

  /** The approximate length of a period. */
  @Internal
  public long periodSeconds() {
    return timing.every().seconds();
  }

  /** Whether it names the hour at which its days start. */
  @Internal
  public boolean choosesDays() {
    return !calendarOptions.get(1).isEmpty();
  }

  /**
   * Whether a gauge that is read once a day has its own days: the request does not choose others.
   */
  @Internal
  public boolean hasOwnDays(Periods periods) {
    return isByDays()
        && !choosesDays()
        && (timing.zone().dependsOnStation() || periods.isZoneStated());
  }

  private boolean readsDays() {
    return has(Subject.Kind.DAILY_EXTREMES) || has(Measure::isDegreeDays);
  }

  double minCoverage() {
    return minCoverage;
  }

  boolean listsEmpty() {
    return empty;
  }

  boolean isNormals() {
    return normals;
  }

  /** Everything that a result depends on beside its rows and stations. */
  public String cacheKey() {
    return List.of(
            REVISION,
            optionsKey,
            timing,
            subjects,
            statistics,
            new TreeMap<>(units.byVariable()),
            quality)
        .toString();
  }
}
