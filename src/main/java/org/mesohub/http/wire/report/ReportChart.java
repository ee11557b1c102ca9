package org.mesohub.http.wire.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.DoubleStream;
import org.mesohub.http.wire.pages.Axis;
import org.mesohub.observation.UnitSymbols;
import org.mesohub.weather.report.Report;
import org.mesohub.weather.report.Report.Period;
import org.mesohub.weather.report.Report.Value;

/**
 * Draws the temperature range and the precipitation of each day or month as SVG. Its classes are
 * styled by the page, and it has no text from stored data.
 */
final class ReportChart {
  private static final int WIDE = 720;

  /** A phone enlarges it, so that its texts are as large as those of the tables. */
  private static final int NARROW = 224;

  private static final int LEFT = 30;
  private static final int TITLE_HEIGHT = 14;
  private static final int TICK_PIXELS = 13;
  private static final DateTimeFormatter MONTH = DateTimeFormatter.ofPattern("MMM", Locale.US);
  private static final String MAXIMUM = "TX";
  private static final String MINIMUM = "TN";
  private static final String PRECIPITATION = "RR";
  private static final Value UNKNOWN = new Value("", null, null, null, 0, false, true, false);

  private final List<Period> parts;
  private final boolean isYear;
  private final int width;
  private final double step;
  private final StringBuilder svg = new StringBuilder();

  /** The lower edge of what has been drawn. */
  private int bottom;

  private ReportChart(Report report, int width) {
    this.width = width;
    this.parts = report.parts();
    this.isYear = !report.period().label().contains("-");
    this.step = (double) (width - LEFT) / Math.max(parts.size(), isYear ? 12 : 28);
  }

  /** The chart for paper, then that for a phone; empty if there is nothing to draw. */
  static String svg(Report report) {
    return svg(report, WIDE) + svg(report, NARROW);
  }

  private static String svg(Report report, int width) {
    var chart = new ReportChart(report, width);
    chart.temperature();
    chart.precipitation();
    return chart.bottom == 0 ? "" : chart.finish();
  }

  private void temperature() {
    if (parts.stream().allMatch(one -> Double.isNaN(value(one, MINIMUM) + value(one, MAXIMUM)))) {
      return;
    }
    DoubleSummaryStatistics range = range(List.of(MINIMUM, MAXIMUM), true);
    String title = isYear ? "Mean minimum to mean maximum" : "Minimum to maximum temperature";
    Axis axis =
        panel(title, MAXIMUM, range.getMin() - 1, range.getMax() + 1, isYear ? 120 : 100, true);
    for (int i = 0; i < parts.size(); i++) {
      Period part = parts.get(i);
      bar("normal", axis, i, 1, normal(part, MINIMUM), normal(part, MAXIMUM));
      bar("temperature", axis, i, 0.4, value(part, MINIMUM), value(part, MAXIMUM));
      symbol(i, part, List.of(MINIMUM, MAXIMUM));
    }
  }

  private void precipitation() {
    if (parts.stream().allMatch(one -> Double.isNaN(value(one, PRECIPITATION)))) {
      return;
    }
    // The normal of a single day's precipitation is no guide to what to expect.
    double greatest = range(List.of(PRECIPITATION), isYear).getMax();
    Axis axis =
        panel(
            "Precipitation",
            PRECIPITATION,
            0,
            greatest > 0 ? 1.05 * greatest : 1,
            isYear ? 80 : 50,
            isYear);
    for (int i = 0; i < parts.size(); i++) {
      Period part = parts.get(i);
      bar("normal", axis, i, 0.8, 0, isYear ? normal(part, PRECIPITATION) : Double.NaN);
      bar("precipitation", axis, i, 0.4, 0, value(part, PRECIPITATION));
      symbol(i, part, List.of(PRECIPITATION));
    }
  }

  private DoubleSummaryStatistics range(List<String> figures, boolean withNormals) {
    return parts.stream()
        .flatMapToDouble(part ->
            figures.stream()
                .flatMapToDouble(one ->
                    DoubleStream.of(
                        value(part, one), withNormals ? normal(part, one) : Double.NaN)))
        .filter(Double::isFinite)
        .summaryStatistics();
  }

  /** Draws the title and the grid of the next panel, and returns its scale. */
  private Axis panel(
      String title, String figure, double low, double high, int height, boolean withNormals) {
    int top = bottom + TITLE_HEIGHT;
    bottom = top + height;
    text(
        "title",
        width == NARROW ? 0 : LEFT,
        top - 4,
        title + " (" + UnitSymbols.of(figure(parts.get(0), figure).unit()) + ")");
    if (withNormals && parts.stream().anyMatch(part -> !Double.isNaN(normal(part, figure)))) {
      if (width == NARROW) { // the title leaves no room beside it
        top += TITLE_HEIGHT;
        bottom += TITLE_HEIGHT;
      }
      rectangle("normal", width - 52, top - 11, 14, 8);
      text("end", width, top - 4, "normal");
    }
    var axis = new Axis(low, high, bottom, top);
    for (double tick : axis.ticks(TICK_PIXELS)) {
      rectangle("grid", LEFT, axis.at(tick) - 0.25, width - LEFT, 0.5);
      String label = new BigDecimal(tick, new MathContext(6)).stripTrailingZeros().toPlainString();
      text("end", LEFT - 4, axis.at(tick) + 3, label);
    }
    return axis;
  }

  /**
   * Draws nothing if a bound is unknown, or both are equal.
   *
   * @param share of the width of a day or month
   */
  private void bar(String style, Axis axis, int part, double share, double from, double to) {
    if (to > from) {
      double thickness = share * step;
      double height = Math.max(1, axis.at(from) - axis.at(to));
      rectangle(style, middle(part) - thickness / 2, axis.at(from) - height, thickness, height);
    }
  }

  /** Marks a missing or incomplete value as the tables do. */
  private void symbol(int position, Period part, List<String> figures) {
    if (figures.stream().anyMatch(one -> Double.isNaN(value(part, one)))) {
      text("middle", middle(position), bottom - 3, "M");
    } else if (figures.stream().anyMatch(one -> figure(part, one).isIncomplete())) {
      text("middle", middle(position) + 0.3 * step, bottom - 3, "*");
    }
  }

  private static Value figure(Period part, String index) {
    return part.figures().getOrDefault(index, UNKNOWN);
  }

  private static double value(Period part, String index) {
    return Objects.requireNonNullElse(figure(part, index).value(), Double.NaN);
  }

  private static double normal(Period part, String index) {
    return Objects.requireNonNullElse(figure(part, index).normal(), Double.NaN);
  }

  private double middle(int part) {
    return LEFT + (part + 0.5) * step;
  }

  private String finish() {
    for (int i = 0; i < parts.size(); i++) {
      String label =
          isYear ? MONTH.format(YearMonth.parse(parts.get(i).label())) : Integer.toString(i + 1);
      if (width == WIDE || (isYear ? i % 2 == 0 : i % 5 == 4 || i == 0)) {
        text("middle", middle(i), bottom + 10, label);
      }
    }
    return String.format(
        Locale.ROOT,
        "<svg%s viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"Chart of the table below\">\n%s</svg>",
        width == NARROW ? " class=\"narrow\"" : "",
        width,
        bottom + 12,
        svg);
  }

  private void rectangle(String style, double x, double y, double width, double height) {
    String form = "<rect class=\"%s\" x=\"%.2f\" y=\"%.2f\" width=\"%.2f\" height=\"%.2f\"/>\n";
    svg.append(String.format(Locale.ROOT, form, style, x, y, width, height));
  }

  private void text(String style, double x, double y, String text) {
    String form = "<text class=\"%s\" x=\"%.2f\" y=\"%.2f\">%s</text>\n";
    svg.append(String.format(Locale.ROOT, form, style, x, y, text));
  }
}
