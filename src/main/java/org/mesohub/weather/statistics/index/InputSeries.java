package org.mesohub.weather.statistics.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.weather.statistics.BasisWords;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Subject;

/** The daily or hourly statistics of one series, as the aggregation returned them. */
final class InputSeries {
  /** The interval, level and sensor that {@code VariableNames.of} appends to a variable. */
  static final Pattern NAME =
      Pattern.compile(
          "(.+?)(?:_([0-9]{1,9}(?:s|min|h|d)))?(?:_(m?[0-9]+(?:p[0-9]+)?)m)?(?:_([0-9]{1,3}))?");

  /** What follows the variable in a {@link #NAME}. */
  record Identity(long intervalSeconds, double level, int sensor) {
    static Identity of(Matcher name) {
      String interval = name.group(2);
      String metres = name.group(3);
      return new Identity(
          interval == null ? 0 : TimeExpression.seconds(interval).orElse(0),
          metres == null
              ? Double.NaN
              : Double.parseDouble(metres.replace('m', '-').replace('p', '.')),
          name.group(4) == null ? 1 : Integer.parseInt(name.group(4)));
    }

    /** Without an interval it selects any, and the usual height may be stated or not. */
    boolean selects(InputSeries track) {
      String height = VariableDictionary.usualLevel(track.variable);
      double usual = height.isEmpty() ? Double.POSITIVE_INFINITY : Double.parseDouble(height);
      return (intervalSeconds == 0 || intervalSeconds == track.intervalSeconds)
          && (Double.isNaN(level) ? usual : level)
              == (Double.isNaN(track.level) ? usual : track.level)
          && sensor == track.sensor;
    }
  }

  final String name;
  final String unit;
  final String variable;
  final boolean isSummary;
  final long intervalSeconds;

  /** Metres; NaN at the usual height. */
  final double level;

  final int sensor;

  private final int width;
  private int[] steps = new int[64];

  /** For each entry its statistics, then its coverage. */
  private double[] cells;

  private final List<String> bases = new ArrayList<>();
  private final BitSet doubtful = new BitSet();
  private int size;

  /**
   * @param requested the variables of the request, whose names may end like an interval or a sensor
   */
  InputSeries(StatisticsRow first, List<String> requested) {
    name = first.variable();
    unit = first.unit();
    Matcher parts = NAME.matcher(name);
    boolean plain = requested.contains(name) || !parts.matches();
    Identity identity = plain ? new Identity(0, Double.NaN, 1) : Identity.of(parts);
    variable = plain ? name : parts.group(1);
    intervalSeconds = identity.intervalSeconds;
    isSummary = Subject.ofElement(variable).isPresent();
    level = identity.level;
    sensor = identity.sensor;
    width = first.values().length + 1;
    cells = new double[steps.length * width];
  }

  void add(int step, StatisticsRow row) {
    if (size == steps.length) {
      steps = Arrays.copyOf(steps, 2 * size);
      cells = Arrays.copyOf(cells, 2 * size * width);
    }
    steps[size] = step;
    System.arraycopy(row.values(), 0, cells, size * width, width - 1);
    cells[++size * width - 1] = row.coverage();
    boolean repeats = size > 1 && bases.get(size - 2).equals(row.basis());
    bases.add(repeats ? bases.get(size - 2) : row.basis());
    if (repeats ? doubtful.get(size - 2) : BasisWords.isDoubtful(row.basis())) {
      doubtful.set(size - 1);
    }
  }

  int size() {
    return size;
  }

  int step(int entry) {
    return steps[entry];
  }

  double value(int entry, int statistic) {
    return cells[entry * width + statistic];
  }

  double coverage(int entry) {
    return value(entry, width - 1);
  }

  String basis(int entry) {
    return bases.get(entry);
  }

  boolean isDoubtful(int entry) {
    return doubtful.get(entry);
  }

  long bytes() {
    return (long) Double.BYTES * (cells.length + steps.length);
  }
}
