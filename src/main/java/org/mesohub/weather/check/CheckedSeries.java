package org.mesohub.weather.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * What is known of one quantity at one site. Values are in the dictionary's unit; hours and days
 * count from 1970.
 */
final class CheckedSeries {
  static final long HOUR = 3_600_000_000L;

  /** The heap of a series with its checks, apart from its {@link HourArrays}. */
  static final long BYTES = 1_000;

  /** A series is compared by the hour once two of its reports are at most this far apart. */
  private static final long GAP_MAX = 6 * HOUR;

  private static final int INITIAL_HOURS = 24 * 160;
  private static final float[] NONE = {};

  final CheckedSite site;
  final Column quantity;
  final Limits limits;
  final HourArrays arrays;
  final TemporalChecks temporal;
  final MonthlyLimits climate;
  final ExtremeCheck extremes = new ExtremeCheck(this);
  final @Nullable Showers showers;

  /** All series of the site, this one included. */
  final Collection<CheckedSeries> siblings;

  /** Only for a pressure that depends on the air below the site. */
  @Nullable AirColumn air;

  /** The values that are flagged bad; null without any. */
  private @Nullable CheckedSeries bad;

  /** Ordered by {@link #sortFaults}. */
  final List<Fault> faults = new ArrayList<>(0);

  /** From other sensors of the site. They reject no values, since either sensor may be wrong. */
  final List<SensorPair.Departure> departures = new ArrayList<>(0);

  /** Nearest first. */
  List<CheckedSeries> neighbours = List.of();

  /** The result of {@link HourlyCheck}; null if no hour could be compared. */
  @Nullable HourlyCheck hourly;

  /** Whether there was a baseline for offsets, and an elevation for the level. */
  boolean hasBaseline;

  boolean hasLevel;

  /** The report nearest to each full hour from {@link #firstHour}; NaN if absent or faulty. */
  private float[] hours = NONE;

  private final int hourLimit;
  private int firstHour;
  private int endHour;
  private long lastTime = TimeRange.TIME_MIN_MICROS - Day.MICROS;
  private double lastValue;

  /**
   * @param endMicros the expected end of its values, which only sizes arrays
   */
  CheckedSeries(
      CheckedSite site,
      Column quantity,
      Limits limits,
      long endMicros,
      Collection<CheckedSeries> siblings,
      HourArrays arrays) {
    arrays.charge(BYTES);
    this.arrays = arrays;
    this.siblings = siblings;
    showers = Showers.of(quantity);
    this.site = site;
    this.quantity = quantity;
    this.limits = limits;
    temporal = new TemporalChecks(limits);
    climate = new MonthlyLimits(limits.climateMargin());
    hourLimit = hourOf(endMicros) + 1;
  }

  /** The nearest full hour. */
  static int hourOf(long timeMicros) {
    return (int) Math.floorDiv(timeMicros + HOUR / 2, HOUR);
  }

  /** The times that are nearest to the hours {@code from} to {@code to - 1}. */
  static TimeRange during(int from, int to) {
    return new TimeRange(from * HOUR - HOUR / 2, to * HOUR - HOUR / 2);
  }

  /** The full hours from the last one up to {@code from} to the first one from {@code to}. */
  static IntStream hoursAround(long from, long to) {
    return IntStream.rangeClosed(
        (int) Math.floorDiv(from, HOUR), (int) Math.floorDiv(to + HOUR - 1, HOUR));
  }

  /** Adds a value that is later than all before it. */
  void add(long time, double value) {
    temporal.add(time, value);
    climate.add(time, value);
    if (showers != null) {
      showers.add(time, value);
    }
    if (limits.spatial() == null || quantity.intervalSeconds() > 3_600) {
      return;
    }
    if (!isHourly() && time - lastTime <= GAP_MAX) {
      firstHour = hourOf(lastTime);
      put(firstHour, lastValue);
    }
    int hour = hourOf(time);
    if (isHourly() && Math.abs(time - hour * HOUR) < Math.abs(lastTime - hour * HOUR)) {
      put(hour, value);
    }
    lastTime = time;
    lastValue = value;
  }

  /** As {@link #add}, for a value that is flagged bad. */
  void addBad(long time, double value) {
    temporal.addBad(time, value);
    bad = bad == null ? emptyCopy() : bad;
    bad.add(time, value);
  }

  private CheckedSeries emptyCopy() {
    return new CheckedSeries(site, quantity, limits, hourLimit * HOUR, siblings, arrays);
  }

  /**
   * Records the rest of a flagged fault that lasts until the last value. The search gets a copy
   * that includes the bad values, so they affect no other series.
   */
  void continueFlagged(Consumer<CheckedSeries> search) {
    if (bad == null || !bad.isHourly() || bad.lastTime > lastTime) {
      return;
    }
    CheckedSeries whole = emptyCopy();
    whole.neighbours = neighbours;
    whole.air = air;
    whole.firstHour = Math.min(firstHour, bad.firstHour);
    for (int hour = whole.firstHour; hour < endHour; hour++) {
      whole.put(hour, Float.isNaN(at(hour)) ? bad.at(hour) : at(hour));
    }
    search.accept(whole);
    for (Fault one : whole.faults) {
      if (one.period().contains(bad.lastTime) && one.period().contains(lastTime)) {
        var rest = new TimeRange(bad.lastTime, one.period().toMicros());
        faults.add(new Fault(one.check(), rest, one.amount(), one.neighbours()));
      }
    }
  }

  private void put(int hour, double value) {
    int index = hour - firstHour;
    if (index >= hours.length) {
      int known = hours.length;
      int wanted = Math.min(hourLimit - firstHour, Math.max(INITIAL_HOURS, 2 * index));
      hours = arrays.grow(hours, Math.max(index + 1, wanted));
      Arrays.fill(hours, known, hours.length, Float.NaN);
    }
    hours[index] = (float) value;
    endHour = hour + 1;
  }

  boolean isHourly() {
    return hours.length > 0;
  }

  /** Whether it is a first sensor near the ground, and so represents its site. */
  boolean isStandard() {
    return quantity.sensor() == 0
        && (quantity.level().isEmpty() || Math.abs(Double.parseDouble(quantity.level())) <= 10);
  }

  int firstHour() {
    return firstHour;
  }

  int endHour() {
    return endHour;
  }

  float at(int hour) {
    int index = hour - firstHour;
    return index >= 0 && index < hours.length ? hours[index] : Float.NaN;
  }

  /** A neighbour's value, in the form that can be compared with this series. */
  float at(int hour, CheckedSeries neighbour) {
    return neighbour.at(hour) + (air == null ? 0 : air.excess(neighbour.site, hour));
  }

  /** Fills an array with {@link #at(int)} of the hours from {@code from} on. */
  void copy(int from, float[] into) {
    Arrays.fill(into, Float.NaN);
    int first = Math.max(from, firstHour);
    int end = Math.min(from + into.length, endHour);
    if (first < end) {
      System.arraycopy(hours, first - firstHour, into, first - from, end - first);
    }
  }

  /** The same with {@link #at(int, CheckedSeries)}. */
  void copy(int from, CheckedSeries neighbour, float[] into) {
    neighbour.copy(from, into);
    for (int i = 0; air != null && i < into.length; i++) {
      into[i] += air.excess(neighbour.site, from + i);
    }
  }

  /** The site's longest hourly series of a variable near the ground; null if it has none. */
  @Nullable CheckedSeries sibling(String variable) {
    return siblings.stream()
        .filter(
            one -> one.quantity.variable().equals(variable) && one.isHourly() && one.isStandard())
        .min(
            Comparator.<CheckedSeries>comparingInt(one -> one.firstHour - one.endHour)
                .thenComparing(one -> one.quantity))
        .orElse(null);
  }

  Limits.Spatial spatial() {
    return Objects.requireNonNull(limits.spatial());
  }

  /** Records a fault, and removes its values from baselines and from the neighbours' estimates. */
  void reject(Fault fault) {
    faults.add(fault);
    int from = Math.max(0, hourOf(fault.period().fromMicros()) - firstHour);
    int to = Math.min(hours.length, hourOf(fault.period().toMicros() - 1) + 1 - firstHour);
    if (from < to) {
      Arrays.fill(hours, from, to, Float.NaN);
    }
  }

  void sortFaults() {
    faults.sort(Comparator.comparingLong(fault -> fault.period().fromMicros()));
    departures.sort(Comparator.comparingLong(one -> one.period().fromMicros()));
  }

  static List<StationKey> stations(List<CheckedSeries> series) {
    return series.stream().map(one -> one.site.station()).toList();
  }
}
