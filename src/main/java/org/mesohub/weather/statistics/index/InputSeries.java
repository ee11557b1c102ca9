package org.mesohub.weather.statistics.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.weather.statistics.BasisWords;
import org.mesohub.weather.statistics.SeriesResults;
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

  /** The rows that it was given. */
  private final List<SeriesResults> parts = new ArrayList<>();

  private int[] steps = {};

  /** By statistic, and then the coverage; each is joined from the parts when it is first read. */
  private final double[] @Nullable [] columns;

  private final List<Run> runs = new ArrayList<>();
  private int size;

  /**
   * @param requested the variables of the request, whose names may end like an interval or a sensor
   */
  InputSeries(SeriesResults first, List<String> requested) {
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
    columns = new double[first.periods().width() + 1][];
  }

  /**
   * @param more the day or hour of each of the rows
   */
  void add(SeriesResults rows, int[] more) {
    if (size + more.length > steps.length) {
      steps = Arrays.copyOf(steps, Math.max(2 * size, size + more.length));
    }
    System.arraycopy(more, 0, steps, size, more.length);
    size += more.length;
    parts.add(rows);
  }

  int size() {
    return size;
  }

  int step(int entry) {
    return steps[entry];
  }

  /** A statistic of every entry. Only after the last {@link #add}, and not to be changed. */
  double[] values(int statistic) {
    double[] column = columns[statistic];
    if (column == null) {
      column = new double[size];
      int at = 0;
      for (SeriesResults part : parts) {
        if (statistic == columns.length - 1) {
          part.periods().copyCoverages(part.from(), part.to(), column, at);
        } else {
          part.periods().copyValues(statistic, part.from(), part.to(), column, at);
        }
        at += part.size();
      }
      columns[statistic] = column;
    }
    return column;
  }

  double value(int entry, int statistic) {
    return values(statistic)[entry];
  }

  double coverage(int entry) {
    return value(entry, columns.length - 1);
  }

  /** A number for each entry. */
  double[] map(IntToDoubleFunction ofEntry) {
    var numbers = new double[size];
    Arrays.setAll(numbers, ofEntry);
    return numbers;
  }

  /** The {@link #values} of the entries that have some coverage and are not in doubt; else NaN. */
  double[] complete(int statistic, double coverageMin) {
    double[] values = values(statistic);
    double[] coverages = values(columns.length - 1);
    var complete = new double[size];
    for (int entry = 0; entry < size; entry++) {
      complete[entry] = coverages[entry] >= coverageMin ? values[entry] : Double.NaN;
    }
    for (Run run : runs()) {
      if (BasisWords.isDoubtful(run.basis)) {
        Arrays.fill(complete, run.from, run.to, Double.NaN);
      }
    }
    return complete;
  }

  /** The entries {@code from} to {@code to - 1}, which have one basis. */
  record Run(String basis, int from, int to) {}

  /** All entries, in order. Only after the last {@link #add}. */
  List<Run> runs() {
    if (runs.isEmpty()) {
      int at = 0;
      for (SeriesResults part : parts) {
        addRuns(part, at - part.from());
        at += part.size();
      }
    }
    return runs;
  }

  /**
   * @param offset from a row of the part to its entry
   */
  private void addRuns(SeriesResults part, int offset) {
    for (int row = part.from(), end; row < part.to(); row = end) {
      String basis = part.periods().basis(row);
      end = row + 1;
      while (end < part.to() && basis.equals(part.periods().basis(end))) {
        end++;
      }
      runs.add(new Run(basis, offset + row, offset + end));
    }
  }

  /** With its parts, and the columns that will be joined. */
  long bytes() {
    return (long) Double.BYTES * size * (2 * columns.length + 4);
  }
}
