package org.mesohub.statistics.series;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.statistics.WindRose;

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

  private final WindRose rose;
  private final int classes;

  /** By step: the reports on each of its multiples, by speed class. */
  private final int[][] onStep = new int[STEPS.size()][];

  /** By step, and last for no step: the other reports, by cell. */
  private final int[][] offStep;

  private long reports;
  private double @Nullable [] cells;

  RoseCounts(WindRose rose) {
    this.rose = rose;
    this.classes = rose.cells() / rose.sectors();
    this.offStep = new int[STEPS.size() + 1][rose.cells()];
    Arrays.setAll(onStep, i -> new int[STEPS.get(i).multiples() * classes]);
  }

  void add(double degrees, double speed) {
    int cell = rose.cell(degrees, speed);
    for (int i = 0; i < onStep.length; i++) {
      Step step = STEPS.get(i);
      long multiple = Math.round(degrees / step.degrees);
      if (Math.abs(degrees - multiple * step.degrees) <= step.tolerance) {
        onStep[i][Math.floorMod(multiple, step.multiples()) * classes + cell % classes]++;
      } else {
        offStep[i][cell]++;
      }
    }
    offStep[onStep.length][cell]++;
    reports++;
    cells = null;
  }

  /** The reports in a {@link WindRose#cell}, which may be a fraction. */
  double count(int cell) {
    if (cells == null) {
      int step = step();
      cells = Arrays.stream(offStep[step]).asDoubleStream().toArray();
      if (step < onStep.length) {
        spread(STEPS.get(step), onStep[step], cells);
      }
    }
    return cells[cell];
  }

  /** The position of the reports' step, or the number of steps if they show none. */
  private int step() {
    for (int i = 0; i < onStep.length && reports >= REPORTS_MIN; i++) {
      if (Arrays.stream(onStep[i]).sum() >= SHARE_MIN * reports) {
        return i;
      }
    }
    // METARs may be mixed with finer reports.
    return 2L * Arrays.stream(onStep[0]).sum() > reports ? 0 : onStep.length;
  }

  private void spread(Step step, int[] counts, double[] into) {
    double width = 360.0 / rose.sectors();
    // Eight compass points in 16 sectors stay whole: each is the centre of a sector.
    double span = step.degrees % width == 0 ? width : step.degrees;
    for (int at = 0; at < counts.length; at++) {
      int multiple = at / classes;
      // Measured from the anticlockwise border of sector 0.
      double from = multiple * step.degrees + (width - span) / 2;
      for (int sector = (int) Math.floor(from / width); sector * width < from + span; sector++) {
        double overlap =
            Math.min(from + span, (sector + 1) * width) - Math.max(from, sector * width);
        into[Math.floorMod(sector, rose.sectors()) * classes + at % classes] +=
            counts[at] * overlap / span;
      }
    }
  }

  void clear() {
    if (reports > 0) {
      Arrays.stream(onStep).forEach(counts -> Arrays.fill(counts, 0));
      Arrays.stream(offStep).forEach(counts -> Arrays.fill(counts, 0));
    }
    reports = 0;
    cells = null;
  }

  long bytes() {
    long counts = (offStep.length + 2L) * rose.cells();
    for (int[] multiples : onStep) {
      counts += multiples.length;
    }
    return Integer.BYTES * counts;
  }
}
