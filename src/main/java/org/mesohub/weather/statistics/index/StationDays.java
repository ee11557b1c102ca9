package org.mesohub.weather.statistics.index;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.BasisWords;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.PeriodResults;
import org.mesohub.weather.statistics.SeriesResults;
import org.mesohub.weather.statistics.StationZones;
import org.mesohub.weather.statistics.series.Digits;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** The daily statistics of one station, from which its elements are made; or the hourly ones. */
final class StationDays {
  /** 1,000 years of days, or 41 of hours. */
  static final int STEPS_MAX = 366_000;

  /** Of the statistics' bases, these words are passed on. */
  private static final List<String> NOTED =
      List.of(
          StationZones.ASSUMED,
          BasisWords.POSSIBLE_OUTAGE,
          BasisWords.DOUBTFUL,
          "derived",
          "adjusted",
          BasisWords.ESTIMATED);

  /** The value of each entry of a series, in the series' unit; NaN to leave the day to others. */
  interface Reading {
    double[] of(InputSeries track);
  }

  final StationKey key;
  final IndexRequest request;
  final StationTimeline timeline;

  /** The periods of the result. */
  final Periods periods;

  private final List<InputSeries> tracks = new ArrayList<>();
  private final Map<String, Daily> computed = new HashMap<>();
  private final Map<String, BasePercentiles> percentiles = new HashMap<>();
  private final List<String> words = new ArrayList<>();
  private int first = Integer.MAX_VALUE;
  private int last = Integer.MIN_VALUE;

  StationDays(StationKey key, IndexRequest request, StationTimeline timeline, Periods periods) {
    this.key = key;
    this.request = request;
    this.timeline = timeline;
    this.periods = periods;
  }

  /** These days for another range and other periods, with the elements that remain valid. */
  StationDays under(IndexRequest other) {
    if (other.equals(request)) {
      return this;
    }
    var days = new StationDays(key, other, timeline, other.timing.in(periods.zone()));
    days.tracks.addAll(tracks);
    days.first = first;
    days.last = last;
    // The range decides which sensor counts, and the base period decides the percentiles.
    if (tracks.stream().allMatch(one -> isInRange(one) == days.isInRange(one))
        && other.indices.stream().noneMatch(Index::needsBase)) {
      days.computed.putAll(computed);
      days.words.addAll(words);
    }
    return days;
  }

  /** Rows come series by series. That of a day in progress is left out. */
  void add(SeriesResults rows) {
    PeriodResults results = rows.periods();
    int end = rows.to();
    while (end > rows.from() && results.to(end - 1) > request.nowMicros) {
      end--;
    }
    if (end == rows.from()) {
      return;
    }
    InputSeries track = tracks.isEmpty() ? null : tracks.getLast();
    if (track == null || !track.name.equals(rows.variable()) || !track.unit.equals(rows.unit())) {
      track = new InputSeries(rows, request.variables);
      tracks.add(track);
    }
    var steps = new int[end - rows.from()];
    for (int i = 0, row = rows.from(); row < end; i++, row++) {
      long from = results.from(row);
      steps[i] = step(request.isHourly ? from : Micros.anchor(from, results.to(row)));
      first = Math.min(first, steps[i]);
      last = Math.max(last, steps[i]);
    }
    track.add(rows.between(rows.from(), end), steps);
    if (last - first >= STEPS_MAX) {
      throw InvalidQueryException.tooLarge(
          "station %s has values over more than %s; narrow the range with from and to"
              .formatted(key, request.isHourly ? "41 years" : "1,000 years"));
    }
  }

  /** From the first day with any statistics to the last. */
  Span span() {
    return tracks.isEmpty() ? new Span(0, 0) : new Span(first, last + 1);
  }

  /** The day or hour of a time. */
  int step(long micros) {
    return (int)
        (request.isHourly
            ? Math.floorDiv(periods.at(micros).fromMicros(), Micros.HOUR)
            : periods.epochDay(micros));
  }

  TimeRange range(int step) {
    return request.isHourly
        ? periods.at((step + 1L) * Micros.HOUR - 1)
        : periods.dayStartingOn(step);
  }

  /** Computes something of this station once. */
  Daily memo(String name, Function<StationDays, Daily> compute) {
    Daily known = computed.get(name);
    if (known == null) {
      known = compute.apply(this);
      computed.put(name, known);
    }
    return known;
  }

  BasePercentiles percentiles(Element element) {
    return percentiles.computeIfAbsent(
        element.name(), name -> new BasePercentiles(element.of(this), request.base));
  }

  /** A statistic of the days that have enough coverage, with the bounds that the others give. */
  Daily read(String variable, String unit, Predicate<InputSeries> usable, Measure measure) {
    int position = request.position(measure);
    double needed = request.coverageMin(measure);
    Daily complete = read(variable, unit, usable, track -> track.complete(position, needed));
    if (measure != Measure.MEAN) {
      fill(
          complete.withBounds(measure == Measure.MIN ? -1 : 1),
          variable,
          unit,
          usable,
          track -> {
            addThinDays(complete, track, measure);
            if (measure == Measure.SUM) {
              addLongAmounts(complete.measured(), track, unit);
            }
            return track.values(position);
          });
    }
    return complete;
  }

  private void addThinDays(Daily complete, InputSeries track, Measure measure) {
    double[] values = track.values(request.position(measure));
    for (int entry = 0; entry < values.length; entry++) {
      int day = track.step(entry);
      if (!complete.measured().has(day)
          && !Double.isNaN(values[entry])
          && isThin(track, entry, measure)) {
        complete.thinDays.set(day - first);
      }
    }
  }

  private void addLongAmounts(Daily into, InputSeries track, String unit) {
    int position = request.position(Measure.LONG_SUM);
    if (position < 0) {
      return;
    }
    double[] sums = track.values(position);
    for (InputSeries.Run run : track.runs()) {
      for (int entry = run.from(); entry < run.to(); entry++) {
        if (!Double.isNaN(sums[entry])) {
          addLongAmount(into, track, entry, unit, marks(track, run.basis()));
        }
      }
    }
  }

  private double value(InputSeries track, int entry, Measure measure) {
    int position = request.position(measure);
    return position < 0 ? Double.NaN : track.value(entry, position);
  }

  /** Amounts that cross midnight lower a day's coverage, but their time was observed. */
  private boolean isThin(InputSeries track, int entry, Measure measure) {
    TimeRange day = range(track.step(entry));
    double outside =
        Math.max(0, (double) day.fromMicros() - value(track, entry, Measure.FIRST_TIME))
            + Math.max(0, value(track, entry, Measure.LAST_TIME) - (double) day.toMicros());
    double overhang = measure == Measure.SUM ? outside / Micros.DAY : 0;
    return track.coverage(entry) * (1 + overhang) + overhang < 0.5;
  }

  private void addLongAmount(Daily into, InputSeries track, int entry, String unit, long marks) {
    double sum = value(track, entry, Measure.LONG_SUM);
    long start = (long) value(track, entry, Measure.LONG_START);
    long end = (long) value(track, entry, Measure.LONG_END);
    // A total of whole days has the dates that its daily readings would have had.
    boolean isWholeDays = (end - start + Micros.LAG) % Micros.DAY <= 2 * Micros.LAG;
    long from = isWholeDays ? Micros.anchor(start, start + Micros.DAY) : start + Micros.LAG;
    long to = isWholeDays ? Micros.anchor(end - Micros.DAY, end) : end - Micros.LAG;
    double value = unit.isEmpty() ? sum : Units.convert(sum, track.unit, unit);
    var days = new Span(step(from), step(to) + 1);
    into.longAmounts.put(track.step(entry), new Daily.LongAmount(value, days, end - start, marks));
  }

  /** As {@link #fill}, into a new series. */
  Daily read(String variable, String unit, Predicate<InputSeries> usable, Reading reading) {
    return fill(new Daily(span()), variable, unit, usable, reading);
  }

  /**
   * Fills the unknown days from the usable series of a variable. Only those of the {@link #primary}
   * level and sensor count, the longest interval first.
   *
   * @param unit of the result; empty for that of the series
   */
  private Daily fill(
      Daily into, String variable, String unit, Predicate<InputSeries> usable, Reading reading) {
    InputSeries primary = primary(variable, unit, usable);
    List<InputSeries> used =
        candidates(variable, unit, usable).stream()
            .filter(one -> primary != null && Double.compare(one.level, primary.level) == 0)
            .filter(one -> primary != null && one.sensor == primary.sensor)
            .sorted(Comparator.comparingLong(one -> -one.intervalSeconds))
            .toList();
    for (InputSeries track : used) {
      Units.Conversion conversion =
          Units.conversion(track.unit, unit.isEmpty() ? track.unit : unit);
      double[] values = reading.of(track);
      var byBasis = new HashMap<String, Long>();
      for (InputSeries.Run run : track.runs()) {
        long marks = byBasis.computeIfAbsent(run.basis(), basis -> marks(track, basis));
        offer(into, track, run, values, conversion, marks);
      }
    }
    return into;
  }

  private static void offer(
      Daily into,
      InputSeries track,
      InputSeries.Run run,
      double[] values,
      Units.Conversion conversion,
      long marks) {
    for (int entry = run.from(); entry < run.to(); entry++) {
      double value =
          conversion.isIdentity() ? values[entry] : Digits.round(conversion.apply(values[entry]));
      into.offer(track.step(entry), value, marks);
    }
  }

  /**
   * Of the series that have values in the requested range, the one nearest to the variable's usual
   * height, and of its sensors the first.
   */
  @Nullable InputSeries primary(String variable, String unit, Predicate<InputSeries> usable) {
    String height = VariableDictionary.usualLevel(IndexRequest.plain(variable));
    double usual = height.isEmpty() ? 0 : Double.parseDouble(height);
    return candidates(variable, unit, usable).stream()
        .min(
            Comparator.<InputSeries, Boolean>comparing(one -> !isInRange(one))
                .thenComparingDouble(
                    one -> Double.isNaN(one.level) ? -1 : Math.abs(one.level - usual))
                .thenComparingInt(one -> one.sensor))
        .orElse(null);
  }

  private boolean isInRange(InputSeries track) {
    long from = range(track.step(0)).fromMicros();
    long to = range(track.step(track.size() - 1)).toMicros();
    return from < periods.range().toMicros() && to > periods.range().fromMicros();
  }

  private List<InputSeries> candidates(
      String variable, String unit, Predicate<InputSeries> usable) {
    long longest = request.isHourly ? 3_600 : 25 * 3_600;
    return tracks.stream()
        .filter(one -> one.variable.equals(variable) && one.intervalSeconds <= longest)
        .filter(one -> unit.isEmpty() || Units.convertible(one.unit, unit))
        .filter(usable)
        .toList();
  }

  /** The basis of the daily summary names its series. */
  private long marks(InputSeries series, String basis) {
    long marks = series.isSummary ? 0 : mark(series.name);
    for (String word : basis.split(" ", -1)) {
      marks |= series.isSummary || NOTED.contains(word) ? mark(word) : 0;
    }
    return marks;
  }

  /** The bit of a word of the basis. Words beyond 63 share the last, which reads "others". */
  long mark(String word) {
    if (!words.contains(word) && words.size() < Long.SIZE) {
      words.add(words.size() < Long.SIZE - 1 ? word : "others");
    }
    return 1L << (words.contains(word) ? words.indexOf(word) : Long.SIZE - 1);
  }

  String basis(long marks) {
    return IntStream.range(0, words.size())
        .filter(bit -> (marks >>> bit & 1) != 0)
        .mapToObj(words::get)
        .sorted(Comparator.comparing(NOTED::contains))
        .collect(Collectors.joining(" "));
  }

  /** With the elements and conditions that will be computed. */
  long bytes() {
    long compared = request.indices.stream().filter(Index::needsBase).count();
    long bases = compared * request.base.years() * BasePercentiles.YEAR_BYTES;
    long series = 4L + 4L * request.indices.size();
    return tracks.stream().mapToLong(InputSeries::bytes).sum()
        + 16 * series * span().length()
        + bases;
  }
}
