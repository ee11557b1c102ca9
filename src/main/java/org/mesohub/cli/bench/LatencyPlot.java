package org.mesohub.cli.bench;

import static org.mesohub.cli.bench.BenchStats.line;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * Latencies over percentiles, as text or as SVG. Both axes are logarithmic: each step to the right
 * leaves a tenth of the requests, so that the slow ones are seen.
 */
final class LatencyPlot {
  private static final double NANOS_PER_MILLI = 1e6;

  /** Steps to the right at most: 99.999 %. */
  private static final double DECADES_MAX = 5;

  private static final String[] PERCENTILES = {"0", "90", "99", "99.9", "99.99", "99.999"};
  private static final String MARKS = "o+x*#@%&";
  private static final int TEXT_WIDTH = 60;
  private static final int TEXT_HEIGHT = 14;

  private static final int WIDTH = 760;
  private static final int HEIGHT = 420;
  private static final int LEFT = 70;
  private static final int RIGHT = 150;
  private static final int TOP = 20;
  private static final int BOTTOM = 50;
  private static final String[] COLOURS = {
    "#1f77b4", "#d62728", "#2ca02c", "#ff7f0e", "#9467bd", "#8c564b", "#17becf", "#7f7f7f"
  };

  /** A named series. */
  record Curve(String name, Histogram latencies) {
    private double millis(double decade) {
      double percentile = 100 * (1 - Math.pow(10, -decade));
      return Math.max(1e-3, latencies.getValueAtPercentile(percentile) / NANOS_PER_MILLI);
    }

    /** As far as there are requests to tell of. */
    private double decades() {
      return Math.min(DECADES_MAX, Math.log10(Math.max(10, latencies.getTotalCount())));
    }
  }

  private final List<Curve> curves;
  private final double decades;
  private final double low;
  private final double high;

  /**
   * @param curves at least one, with requests
   */
  LatencyPlot(List<Curve> curves) {
    this.curves = List.copyOf(curves);
    this.decades = curves.stream().mapToDouble(Curve::decades).max().orElseThrow();
    this.low =
        Math.floor(Math.log10(curves.stream().mapToDouble(c -> c.millis(0)).min().orElseThrow()));
    double top =
        Math.log10(curves.stream().mapToDouble(c -> c.millis(c.decades())).max().orElseThrow());
    this.high = Math.max(low + 1, Math.ceil(top));
  }

  /** For terminals; each series has a mark of its own. */
  String text() {
    var cells = new char[TEXT_HEIGHT][TEXT_WIDTH];
    for (char[] line : cells) {
      Arrays.fill(line, ' ');
    }
    for (int c = curves.size() - 1; c >= 0; c--) {
      Curve curve = curves.get(c);
      for (int x = 0; x < TEXT_WIDTH; x++) {
        double decade = decades * x / (TEXT_WIDTH - 1);
        if (decade <= curve.decades()) {
          int y = (int) Math.round(share(curve.millis(decade)) * (TEXT_HEIGHT - 1));
          cells[TEXT_HEIGHT - 1 - y][x] = MARKS.charAt(c % MARKS.length());
        }
      }
    }
    var out = new StringBuilder();
    for (int line = 0; line < TEXT_HEIGHT; line++) {
      double millis = Math.pow(10, high - (high - low) * line / (TEXT_HEIGHT - 1));
      out.append(String.format(Locale.ROOT, "%9s |", number(millis)));
      out.append(new String(cells[line]).stripTrailing()).append('\n');
    }
    out.append(" ".repeat(10)).append('+').append("-".repeat(TEXT_WIDTH)).append('\n');
    var axis = new StringBuilder(" ".repeat(TEXT_WIDTH + 20));
    for (int i = 0; i <= decades; i++) {
      String label = PERCENTILES[i];
      int at = 11 + (int) Math.round(i * (TEXT_WIDTH - 1) / decades);
      axis.replace(at, at + label.length(), label);
    }
    out.append(axis.toString().stripTrailing()).append(" %\n");
    out.append("ms by percentile:");
    for (int c = 0; c < curves.size(); c++) {
      out.append("  ").append(MARKS.charAt(c % MARKS.length())).append(' ');
      out.append(curves.get(c).name());
    }
    return out.append('\n').toString();
  }

  private double share(double millis) {
    return Math.clamp((Math.log10(millis) - low) / (high - low), 0, 1);
  }

  private static String number(double millis) {
    return String.format(Locale.ROOT, millis < 1 ? "%.3f" : millis < 100 ? "%.1f" : "%.0f", millis);
  }

  /** A picture that stands alone. */
  String svg() {
    var out = new StringBuilder();
    line(
        out,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" font-family=\"sans-serif\""
            + " font-size=\"12\">",
        WIDTH,
        HEIGHT);
    line(out, "<rect width=\"%d\" height=\"%d\" fill=\"white\"/>", WIDTH, HEIGHT);
    for (int i = 0; i <= high - low; i++) {
      double y = y(Math.pow(10, low + i));
      grid(out, LEFT, y, WIDTH - RIGHT, y);
      label(out, LEFT - 8, y + 4, "end", number(Math.pow(10, low + i)));
    }
    for (int i = 0; i <= decades; i++) {
      grid(out, x(i), TOP, x(i), HEIGHT - BOTTOM);
      label(out, x(i), HEIGHT - BOTTOM + 18, "middle", PERCENTILES[i]);
    }
    label(out, (LEFT + WIDTH - RIGHT) / 2.0, HEIGHT - 12, "middle", "percentile of requests");
    label(out, LEFT - 8, TOP - 6, "end", "ms");
    for (int c = 0; c < curves.size(); c++) {
      curve(out, curves.get(c), COLOURS[c % COLOURS.length], TOP + 14 + 18 * c);
    }
    return out.append("</svg>\n").toString();
  }

  private void curve(StringBuilder out, Curve curve, String colour, int legendY) {
    var points = new ArrayList<String>();
    for (double decade = 0; decade <= curve.decades(); decade += 0.02) {
      points.add(String.format(Locale.ROOT, "%.1f,%.1f", x(decade), y(curve.millis(decade))));
    }
    line(
        out,
        "<polyline fill=\"none\" stroke=\"%s\" stroke-width=\"2\" points=\"%s\"/>",
        colour,
        String.join(" ", points));
    line(
        out,
        "<text x=\"%d\" y=\"%d\" fill=\"%s\">%s</text>",
        WIDTH - RIGHT + 12,
        legendY,
        colour,
        curve.name().replace("&", "&amp;").replace("<", "&lt;"));
  }

  private double x(double decade) {
    return LEFT + (WIDTH - RIGHT - LEFT) * decade / decades;
  }

  private double y(double millis) {
    return HEIGHT - BOTTOM - (HEIGHT - BOTTOM - TOP) * share(millis);
  }

  private static void grid(StringBuilder out, double x1, double y1, double x2, double y2) {
    line(
        out,
        "<line x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\" stroke=\"#ddd\"/>",
        x1,
        y1,
        x2,
        y2);
  }

  private static void label(StringBuilder out, double x, double y, String anchor, String text) {
    line(
        out,
        "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\" fill=\"#444\">%s</text>",
        x,
        y,
        anchor,
        text);
  }
}
