package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Compass;
import org.mesohub.weather.statistics.WindRose;

/**
 * The wind rose of one period. A direction that is reported in coarse steps stands for its whole
 * step, and is shared among the sectors that the step overlaps. Otherwise 16 sectors would take
 * either two or three of the 36 directions of METARs. The step is inferred from the period's
 * reports; finer directions count whole.
 */
final class RoseCounts {
  /**
   * A resolution in which sources report.
   *
   * @param tolerance in degrees; compass points are often rounded, as 22 or 23 for NNE
   */
  private record Step(double degrees, double tolerance) {
    int multiples() {
      return (int) (360 / degrees);
    }
  }

  /** In order of precedence. */
  private static final List<Step> STEPS =
      List.of(new Step(10, 0), new Step(45, 0), new Step(22.5, 0.5), new Step(5, 0));

  /** The share of reports that must be multiples of a step. */
  private static final double SHARE_MIN = 0.9;

  /** Fewer reports show no step but the usual one of 10 degrees. */
  private static final int REPORTS_MIN = 8;

  /** The first slot of each step's multiples, then the first of the sectors. */
  private static final int[] FIRST_SLOTS = new int[STEPS.size() + 1];

  static {
    for (int i = 0; i < STEPS.size(); i++) {
      FIRST_SLOTS[i + 1] = FIRST_SLOTS[i] + STEPS.get(i).multiples();
    }
  }

  private static final Map<Integer, WholeDegrees> BY_SECTORS = new ConcurrentHashMap<>();

  /**
   * The whole degrees from 0 to 360, grouped by their {@link #slots}.
   *
   * @param group by degree
   * @param slots by group
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record WholeDegrees(int[] group, int[][] slots) {
    static WholeDegrees of(int sectors) {
      var groups = new ArrayList<int[]>();
      var group = new int[361];
      for (int degrees = 0; degrees < group.length; degrees++) {
        int[] own = RoseCounts.slots(degrees, sectors);
        while (group[degrees] < groups.size() && !Arrays.equals(groups.get(group[degrees]), own)) {
          group[degrees]++;
        }
        if (group[degrees] == groups.size()) {
          groups.add(own);
        }
      }
      return new WholeDegrees(group, groups.toArray(int[][]::new));
    }
  }

  private final WindRose rose;
  private final int classes;
  private final double[] speeds;
  private final WholeDegrees whole;

  /** By group of whole degrees and speed class: the reports that are not in {@link #counts} yet. */
  private final int[] grouped;

  /** By slot and speed class. */
  private final int[] counts;

  private long reports;
  private double @Nullable [] cells;

  RoseCounts(WindRose rose) {
    this.rose = rose;
    this.classes = rose.cells() / rose.sectors();
    this.speeds = rose.speeds().stream().mapToDouble(Double::doubleValue).toArray();
    this.whole = BY_SECTORS.computeIfAbsent(rose.sectors(), WholeDegrees::of);
    this.grouped = new int[whole.slots.length * classes];
    this.counts = new int[sectorSlots(STEPS.size() + 1, rose.sectors()) * classes];
  }

  /**
   * Where a direction is counted if the reports have each of the steps, and last if they have none:
   * with its multiple of the step, or else with its sector.
   */
  private static int[] slots(double degrees, int sectors) {
    var slots = new int[STEPS.size() + 1];
    int sector = Compass.sector(degrees, sectors);
    for (int i = 0; i < slots.length; i++) {
      slots[i] = sectorSlots(i, sectors) + sector;
    }
    for (int i = 0; i < STEPS.size(); i++) {
      Step step = STEPS.get(i);
      long multiple = Math.round(degrees / step.degrees);
      if (Math.abs(degrees - multiple * step.degrees) <= step.tolerance) {
        slots[i] = FIRST_SLOTS[i] + Math.floorMod(multiple, step.multiples());
      }
    }
    return slots;
  }

  private static int sectorSlots(int step, int sectors) {
    return FIRST_SLOTS[STEPS.size()] + step * sectors;
  }

  /** A speed on a border belongs to the faster class, and NaN to the first. */
  void add(double degrees, double speed) {
    int speedClass = 0;
    if (classes > 1 && !Double.isNaN(speed)) {
      double shown = Digits.round(speed);
      for (double limit : speeds) {
        // The sign bit spares a branch that no processor could predict.
        speedClass += (int) (~Double.doubleToRawLongBits(shown - limit) >>> (Long.SIZE - 1));
      }
    }
    int degree = (int) degrees;
    if (degree == degrees && degree >= 0 && degree < whole.group.length) {
      grouped[whole.group[degree] * classes + speedClass]++;
    } else {
      add(slots(degrees, rose.sectors()), speedClass, 1);
    }
    reports++;
  }

  /**
   * Adds reports while their directions are whole degrees, and skips calms without a branch. Adds
   * none to a rose with speed classes.
   *
   * @return the first report that was not taken
   */
  int addWholeDegrees(double[] directions, double[] values, int from, int to) {
    int[] group = whole.group;
    int[] into = grouped;
    int added = 0;
    int i = from;
    for (int end = classes > 1 ? from : to; i < end; i++) {
      int degree = (int) directions[i];
      if (degree != directions[i] || degree < 0 || degree >= group.length) {
        break;
      }
      long magnitude = Double.doubleToRawLongBits(values[i]) & Long.MAX_VALUE;
      int moving = (int) (-magnitude >>> (Long.SIZE - 1));
      into[group[degree]] += moving;
      added += moving;
    }
    reports += added;
    return i;
  }

  long reports() {
    return reports;
  }

  private void add(int[] slots, int speedClass, int count) {
    for (int slot : slots) {
      counts[slot * classes + speedClass] += count;
    }
  }

  /** The reports in a {@link WindRose#cell}, which may be a fraction. After the last report. */
  double count(int cell) {
    if (cells == null) {
      for (int at = 0; at < grouped.length; at++) {
        if (grouped[at] > 0) {
          add(whole.slots[at / classes], at % classes, grouped[at]);
        }
      }
      int step = step();
      int first = sectorSlots(step, rose.sectors()) * classes;
      cells = new double[rose.cells()];
      for (int i = 0; i < cells.length; i++) {
        cells[i] = counts[first + i];
      }
      if (step < STEPS.size()) {
        spread(STEPS.get(step), onStep(step), cells);
      }
    }
    return cells[cell];
  }

  /** The reports on each multiple of a step, by speed class. */
  private int[] onStep(int step) {
    return Arrays.copyOfRange(counts, FIRST_SLOTS[step] * classes, FIRST_SLOTS[step + 1] * classes);
  }

  /** The position of the reports' step, or the number of steps if they show none. */
  private int step() {
    for (int i = 0; i < STEPS.size() && reports >= REPORTS_MIN; i++) {
      if (Arrays.stream(onStep(i)).sum() >= SHARE_MIN * reports) {
        return i;
      }
    }
    // METARs may be mixed with finer reports.
    return 2L * Arrays.stream(onStep(0)).sum() > reports ? 0 : STEPS.size();
  }

  private void spread(Step step, int[] onStep, double[] into) {
    double width = 360.0 / rose.sectors();
    // Eight compass points in 16 sectors stay whole: each is the centre of a sector.
    double span = step.degrees % width == 0 ? width : step.degrees;
    for (int at = 0; at < onStep.length; at++) {
      if (onStep[at] == 0) {
        continue;
      }
      int multiple = at / classes;
      // Measured from the anticlockwise border of sector 0.
      double from = multiple * step.degrees + (width - span) / 2;
      for (int sector = (int) Math.floor(from / width); sector * width < from + span; sector++) {
        double overlap =
            Math.min(from + span, (sector + 1) * width) - Math.max(from, sector * width);
        into[Math.floorMod(sector, rose.sectors()) * classes + at % classes] +=
            onStep[at] * overlap / span;
      }
    }
  }

  void clear() {
    Arrays.fill(grouped, 0);
    Arrays.fill(counts, 0);
    reports = 0;
    cells = null;
  }

  long bytes() {
    return Integer.BYTES * (grouped.length + counts.length + 2L * rose.cells());
  }
}
