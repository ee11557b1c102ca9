package org.mesohub.weather.statistics;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Rain that is known for each step, and the reports that each kind of gauge makes of it. Depths are
 * tenths of a millimetre.
 */
public final class TrueRain {
  public static final int DAYS = 40;
  public static final LocalDate FIRST = LocalDate.of(2020, 3, 1);

  /** The kind of gauge, with its column and its declaration. */
  public enum Kind {
    INCREMENTS("lwe_thickness_of_precipitation_amount[mm]", ""),
    FASTER("lwe_thickness_of_precipitation_amount[mm]/10800s", "increments"),
    ROLLING("lwe_thickness_of_precipitation_amount[mm]/10800s", ""),
    DAILY("precipitation_since_local_midnight[mm]", ""),
    MORNING("precipitation_since_local_midnight[mm]", "daily, reset 09:00"),
    TIPPING("precipitation_gauge_total[mm]", ""),
    WRAPPING("precipitation_gauge_total[mm]", "tipping, wrap 40 mm"),
    WEIGHING("precipitation_gauge_total[mm]", "weighing, noise 0.5 mm");

    public final String label;
    public final String declaration;

    Kind(String label, String declaration) {
      this.label = label;
      this.declaration = declaration;
    }

    public String attribute() {
      return "rain_gauge_" + (isTotal() ? "total" : label.startsWith("lwe") ? "amounts" : "daily");
    }

    public boolean isTotal() {
      return label.contains("gauge_total");
    }
  }

  public final Kind kind;

  /** By minutes since the start of {@link #FIRST}. */
  public final NavigableMap<Integer, Integer> reports = new TreeMap<>();

  /** The steps that a fault has changed. */
  private final NavigableSet<Integer> faults = new TreeSet<>();

  private final Random random;
  private final int step;
  private final int perDay;

  /** Up to the end of each step. */
  private final int[] fallen;

  public TrueRain(Kind kind, long seed, boolean disturbed) {
    this.kind = kind;
    this.random = new Random(seed * 7_919L + kind.ordinal());
    this.step = random.nextBoolean() ? 60 : 15;
    this.perDay = 1_440 / step;
    this.fallen = new int[DAYS * perDay + 1];
    boolean wet = false;
    for (int i = 1; i < fallen.length; i++) {
      wet ^= random.nextInt((wet ? 6 : 70) * 60 / step) == 0;
      fallen[i] =
          fallen[i - 1]
              + (wet ? 1 + random.nextInt(random.nextInt(12) == 0 ? 3 * step : step / 2) : 0);
    }
    int level = random.nextBoolean() ? 0 : random.nextInt(9_000);
    for (int i = 0; i < fallen.length; i++) {
      level =
          disturbed && random.nextInt(12 * perDay) == 0
              ? emptied(level + fallen[i]) - fallen[i]
              : level;
      reports.put(i * step, report(i, level));
    }
    for (int fault = 0; disturbed && fault < 6; fault++) {
      disturb((2 + 6 * fault) * perDay + random.nextInt(perDay));
    }
  }

  /** A tipping counter is reset, and a bucket may be drained in part. */
  private int emptied(int reading) {
    return kind == Kind.WRAPPING || reading < 300
        ? reading
        : random.nextBoolean() ? 0 : reading / 3;
  }

  private int report(int i, int level) {
    return switch (kind) {
      case INCREMENTS, FASTER -> since(i - 1, i);
      case ROLLING -> since(i - 180 / step, i);
      case DAILY -> since(i - 1 - Math.floorMod(i - 1, perDay), i);
      case MORNING -> since(i - 1 - Math.floorMod(i - 1 - 540 / step, perDay), i);
      case TIPPING -> level + fallen[i];
      case WRAPPING -> (level + fallen[i]) % 400;
      case WEIGHING -> 20 + level + fallen[i] + random.nextInt(5) - 2;
    };
  }

  private int since(int from, int to) {
    return fallen[to] - fallen[Math.max(0, from)];
  }

  /** An outage of up to five days, a spike, or some readings of zero. */
  private void disturb(int at) {
    int fault = kind.label.startsWith("lwe") ? 0 : random.nextInt(3);
    int length = 1 + random.nextInt(fault == 0 ? 5 * perDay : 2);
    NavigableMap<Integer, Integer> affected =
        reports.subMap(at * step, true, (at + length) * step, false);
    faults.add(at);
    int spike = 300 + random.nextInt(3_000);
    switch (fault) {
      case 0 -> affected.clear();
      case 1 -> affected.replaceAll((minute, reading) -> reading + spike);
      default -> affected.replaceAll((minute, reading) -> 0);
    }
  }

  /** The millimetres of some days, counted from {@link #FIRST}. */
  public double millimetres(int fromDay, int toDay) {
    return since(fromDay * perDay, toDay * perDay) / 10.0;
  }

  /** By how much the noise of the gauge may change a day's total. */
  public double tolerance() {
    return kind == Kind.WEIGHING ? 0.81 : 1e-6;
  }

  /**
   * The same for a day. A report counts whole for the day that has most of it, and so does the step
   * across a fault.
   */
  public double tolerance(int day) {
    int hour = 60 / step;
    return tolerance()
        + IntStream.of(day * perDay, (day + 1) * perDay)
                .filter(midnight -> !faults.subSet(midnight - hour - 1, midnight + 1).isEmpty())
                .map(midnight -> since(midnight - hour, midnight))
                .sum()
            / 10.0;
  }

  public static Instant time(int minute) {
    return FIRST.atStartOfDay(ZoneOffset.UTC).plusMinutes(minute).toInstant();
  }

  /** The reports around a day that differ from the one before, by their minutes since its start. */
  public String changes(int day) {
    var text = new StringJoiner(" ");
    reports
        .subMap((day - 1) * 1_440 + 1, (day + 2) * 1_440)
        .forEach((minute, tenths) -> {
          Map.Entry<Integer, Integer> before = reports.lowerEntry(minute);
          if (!tenths.equals(before.getValue()) || minute - before.getKey() > step) {
            text.add((minute - day * 1_440) + "=" + tenths);
          }
        });
    return text.toString();
  }
}
