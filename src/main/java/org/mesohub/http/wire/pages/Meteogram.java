package org.mesohub.http.wire.pages;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.mesohub.observation.Column;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.UnitSymbols;

/**
 * The rows of a station as a picture for reports: the same plots as on its page. Needs no display
 * and no fonts. Used by one thread.
 */
public final class Meteogram {
  /** Width of the picture in its own units; pixels are a multiple of them. */
  private static final double WIDTH = 900;

  private static final double LEFT = 58;
  private static final double RIGHT = WIDTH - 18;
  private static final double HEAD = 62;
  private static final double PLOT = 120;
  private static final double ARROWS = 18;
  private static final double BETWEEN = 50;
  private static final double FOOT = 16;
  private static final double KEY = 16;

  private static final Color INK = Panel.INK;
  private static final Color MUTED = new Color(0x586874);
  private static final Color GRID = new Color(0xe1e7eb);
  private static final Color BAD = new Color(0xb3261e);

  private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMM", Locale.ENGLISH);
  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm", Locale.ENGLISH);
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ENGLISH);
  private static final int DAY_SECONDS = 86_400;

  static {
    // A server draws no windows, even where somebody has left it a display.
    System.setProperty("java.awt.headless", "true");
  }

  private final SeriesTable table;
  private final Corrections corrections;
  private final SeriesRequest request;
  private final double[] seconds;

  private record Drawn(Panel.Curve curve, Column column, double[] values) {}

  /** A panel with those of its curves that the station has. */
  private record Plot(Panel panel, List<Drawn> drawn) {}

  public Meteogram(SeriesRequest request, SeriesTable table, Corrections corrections) {
    this.request = request;
    this.table = table;
    this.corrections = corrections;
    this.seconds =
        IntStream.range(0, table.size()).mapToDouble(row -> table.timeMicros(row) / 1e6).toArray();
  }

  /**
   * @param whyEmpty shown if there are no rows; empty for nothing
   */
  public byte[] png(int pixels, String name, String credit, String whyEmpty) {
    List<Plot> plots =
        Panel.ALL.stream().map(this::plot).filter(p -> !p.drawn().isEmpty()).toList();
    List<Band> bands =
        Arrays.stream(Band.values())
            .filter(band -> plots.stream().anyMatch(plot -> !runs(band, plot).isEmpty()))
            .toList();
    double bottom = HEAD + Math.max(1, plots.size()) * (PLOT + BETWEEN);
    double height = bottom + (bands.isEmpty() ? 0 : KEY) + FOOT;
    double scale = pixels / WIDTH;
    var image = new BufferedImage(pixels, (int) (height * scale), BufferedImage.TYPE_INT_RGB);
    Graphics2D to = image.createGraphics();
    to.setRenderingHint(RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_ON);
    to.setRenderingHint(RenderingHints.KEY_STROKE_CONTROL, RenderingHints.VALUE_STROKE_PURE);
    to.setColor(Color.WHITE);
    to.fillRect(0, 0, image.getWidth(), image.getHeight());
    to.scale(scale, scale);
    head(to, name);
    for (int i = 0; i < plots.size(); i++) {
      draw(to, plots.get(i), HEAD + i * (PLOT + BETWEEN));
    }
    key(to, bands, bottom - 10);
    if (plots.isEmpty()) {
      to.setColor(MUTED);
      String text = "No rows in this period" + (whyEmpty.isEmpty() ? "" : ": " + whyEmpty);
      Lettering.write(to, text, WIDTH / 2, HEAD + PLOT / 2, 15, false, 0.5);
    }
    to.setColor(MUTED);
    Lettering.write(
        to, Lettering.fitted(credit, 9.5, RIGHT - 18), RIGHT, height - 10, 9.5, false, 1);
    to.dispose();
    return encoded(image);
  }

  private List<int[]> runs(Band band, Plot plot) {
    Stream<Column> columns = plot.drawn().stream().map(Drawn::column);
    if (plot.panel().style() == Panel.Style.WIND) {
      columns = Stream.concat(columns, best("wind_from_direction").stream());
    }
    return columns.flatMap(column -> table.runs(band.word, column).stream()).toList();
  }

  private void bands(Graphics2D to, Plot plot, Axis x, double top) {
    for (Band band : Band.values()) {
      for (int[] run : runs(band, plot)) {
        double left = x.at(seconds[run[0]]) - 2;
        band.fill(to, new Rectangle2D.Double(left, top, x.at(seconds[run[1]]) + 2 - left, PLOT));
      }
    }
  }

  private static void key(Graphics2D to, List<Band> bands, double baseline) {
    double at = LEFT;
    for (Band band : bands) {
      band.fill(to, new Rectangle2D.Double(at, baseline - 10, 22, 12));
      to.setColor(MUTED);
      at = Lettering.write(to, band.label, at + 27, baseline, 11, false, 0) + 18;
    }
  }

  private static byte[] encoded(BufferedImage image) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new MemoryCacheImageOutputStream(bytes)) {
      ImageIO.write(image, "png", out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private Plot plot(Panel panel) {
    var drawn = new ArrayList<Drawn>();
    for (Panel.Curve curve : panel.curves()) {
      best(curve.variable())
          .ifPresent(column -> drawn.add(new Drawn(curve, column, table.numbers(column))));
    }
    boolean one =
        (panel.style() == Panel.Style.ONE_OF || panel.style() == Panel.Style.BARS)
            && drawn.size() > 1;
    return new Plot(panel, one ? List.of(drawn.get(0)) : drawn);
  }

  /** The column of a variable that has the most values; a daily mean only if there is no other. */
  private Optional<Column> best(String variable) {
    boolean amount = variable.equals(PlainNames.PRECIPITATION);
    return table.columns().stream()
        .filter(column -> column.variable().equals(variable))
        .max(
            Comparator.comparing(
                    (Column column) -> amount || column.intervalSeconds() < DAY_SECONDS)
                .thenComparingLong(column ->
                    Arrays.stream(table.numbers(column)).filter(v -> !Double.isNaN(v)).count())
                .thenComparingInt(column -> -column.intervalSeconds()));
  }

  private void head(Graphics2D to, String name) {
    to.setColor(INK);
    double end = Lettering.write(to, request.station().station(), 18, 27, 19, true, 0);
    to.setColor(MUTED);
    String plain = name.replaceAll("\\s+", " ");
    String place = plain.isEmpty() ? "Network " + request.station().network() : plain;

    String zone =
        request.zone() instanceof ZoneOffset offset
            ? ZoneId.ofOffset("UTC", offset).getId()
            : request.zone().getId();
    String time =
        clock(request.range().fromMicros())
            + " – "
            + clock(request.range().toMicros() - 1)
            + " "
            + zone;
    double free = RIGHT - Lettering.width(time, 12, false) - end - 20;
    Lettering.write(to, Lettering.fitted(place, 13, free), end + 10, 27, 13, false, 0);
    Lettering.write(to, time, RIGHT, 27, 12, false, 1);
  }

  private String clock(long micros) {
    return MINUTE.format(Instant.EPOCH.plus(micros, ChronoUnit.MICROS).atZone(request.zone()));
  }

  private void draw(Graphics2D to, Plot plot, double top) {
    Panel.Style style = plot.panel().style();
    double[] all = plot.drawn().stream().flatMapToDouble(d -> Arrays.stream(d.values())).toArray();
    double low = Arrays.stream(all).filter(v -> !Double.isNaN(v)).min().orElse(0);
    double high = Arrays.stream(all).filter(v -> !Double.isNaN(v)).max().orElse(1);
    boolean wind = style == Panel.Style.WIND;
    Axis y =
        Axis.around(low, high, plot.panel().isFromZero(), top + PLOT, wind ? top + ARROWS : top);
    Axis x =
        new Axis(request.range().fromMicros() / 1e6, request.range().toMicros() / 1e6, LEFT, RIGHT);
    grid(to, x, y);
    titles(to, plot, top);
    to.setClip(new Rectangle2D.Double(LEFT, top - 2, RIGHT - LEFT, PLOT + 4));
    bands(to, plot, x, top);
    for (Drawn drawn : plot.drawn()) {
      to.setColor(drawn.curve().colour());
      if (style == Panel.Style.BARS) {
        bars(to, drawn.values(), x, y);
      } else {
        line(to, drawn, x, y);
      }
      corrected(to, drawn.column(), x, y);
      refused(to, drawn, x, y);
    }
    to.setClip(null);
    if (wind) {
      arrows(to, x, top + ARROWS / 2);
    }
  }

  private void grid(Graphics2D to, Axis x, Axis y) {
    to.setStroke(new BasicStroke(0.8f));
    for (double tick : y.ticks(26)) {
      to.setColor(GRID);
      to.draw(new Line2D.Double(LEFT, y.at(tick), RIGHT, y.at(tick)));
      to.setColor(MUTED);
      String text = String.format(Locale.ROOT, tick == Math.rint(tick) ? "%.0f" : "%.1f", tick);
      Lettering.write(to, text.replace('-', '−'), LEFT - 7, y.at(tick) + 4, 10.5, false, 1);
    }
    for (ZonedDateTime time : x.times(64, request.zone())) {
      long tick = time.toEpochSecond();
      to.setColor(GRID);
      to.draw(new Line2D.Double(x.at(tick), y.start(), x.at(tick), y.end()));
      to.setColor(MUTED);
      DateTimeFormatter form = time.toLocalTime().equals(LocalTime.MIDNIGHT) ? DAY : CLOCK;
      String text = form.format(time);
      Lettering.write(to, text, x.at(tick), y.start() + 14, 10.5, false, 0.5);
    }
  }

  private static void titles(Graphics2D to, Plot plot, double top) {
    to.setColor(INK);
    double end = Lettering.write(to, plot.panel().title(), 18, top - 9, 12.5, true, 0);
    Column first = plot.drawn().get(0).column();
    String interval = first.intervalSeconds() > 0 ? " in " + period(first.intervalSeconds()) : "";
    to.setColor(MUTED);
    Lettering.write(to, UnitSymbols.of(first.unit()) + interval, end + 6, top - 9, 11, false, 0);
    double at = RIGHT;
    for (int i = plot.drawn().size() - 1; i >= 0; i--) {
      Panel.Curve curve = plot.drawn().get(i).curve();
      double width = Lettering.width(curve.label(), 11, false);
      to.setColor(MUTED);
      Lettering.write(to, curve.label(), at, top - 9, 11, false, 1);
      to.setColor(curve.colour());
      to.fill(new Ellipse2D.Double(at - width - 12, top - 16, 7, 7));
      at -= width + 26;
    }
  }

  private static String period(int seconds) {
    return seconds % 3_600 == 0
        ? seconds / 3_600 + " h"
        : seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
  }

  /** No line crosses a gap in the reports, or values that are flagged as bad. */
  private void line(Graphics2D to, Drawn drawn, Axis x, Axis y) {
    double[] values = drawn.values();
    var bad = new BitSet();
    table.runs(Band.BAD.word, drawn.column()).forEach(run -> bad.set(run[0]));
    int[] rows = IntStream.range(0, values.length).filter(i -> !Double.isNaN(values[i])).toArray();
    double longest = silence(rows);
    var path = new Path2D.Double();
    double before = Double.NEGATIVE_INFINITY;
    for (int i = 0; i < rows.length; i++) {
      double time = seconds[rows[i]];
      double px = x.at(time);
      double py = y.at(values[rows[i]]);
      if (time - before > longest || !bad.get(rows[i - 1], rows[i]).isEmpty()) {
        path.moveTo(px, py);
        if (i + 1 == rows.length || seconds[rows[i + 1]] - time > longest) {
          to.fill(new Ellipse2D.Double(px - 1.6, py - 1.6, 3.2, 3.2));
        }
      } else {
        path.lineTo(px, py);
      }
      before = time;
    }
    to.setStroke(new BasicStroke(1.6f, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
    to.draw(path);
  }

  /**
   * Three times the usual time between values, and an hour at least; more where rows are left out.
   */
  private double silence(int[] rows) {
    double[] steps =
        IntStream.range(1, rows.length)
            .mapToDouble(i -> seconds[rows[i]] - seconds[rows[i - 1]])
            .sorted()
            .toArray();
    return steps.length == 0
        ? 0
        : Math.max(Math.max(3_700, table.spacingSeconds()), 3 * steps[steps.length / 2]);
  }

  private void bars(Graphics2D to, double[] values, Axis x, Axis y) {
    double width = Math.clamp(0.7 * (RIGHT - LEFT) / Math.max(1, values.length), 1.5, 12);
    for (int i = 0; i < values.length; i++) {
      if (values[i] > 0) {
        double top = y.at(values[i]);
        to.fill(new Rectangle2D.Double(x.at(seconds[i]) - width / 2, top, width, y.start() - top));
      }
    }
  }

  /** Rings at what was said before. */
  private void corrected(Graphics2D to, Column column, Axis x, Axis y) {
    to.setColor(BAD);
    to.setStroke(new BasicStroke(1.3f));
    for (Corrections.Correction one : corrections.found()) {
      if (Objects.equals(one.column(), column) && one.was() instanceof Double was) {
        double px = x.at(one.timeMicros() / 1e6);
        to.draw(new Ellipse2D.Double(px - 3, y.at(was) - 3, 6, 6));
      }
    }
  }

  /** Crosses on what the source itself doubts. */
  private void refused(Graphics2D to, Drawn drawn, Axis x, Axis y) {
    for (int row = 0; row < seconds.length; row++) {
      if (table.isRefused(row, drawn.column()) && !Double.isNaN(drawn.values()[row])) {
        double px = x.at(seconds[row]);
        double py = y.at(drawn.values()[row]);
        to.draw(new Line2D.Double(px - 3, py - 3, px + 3, py + 3));
        to.draw(new Line2D.Double(px - 3, py + 3, px + 3, py - 3));
      }
    }
  }

  /** Where the wind blows to. */
  private void arrows(Graphics2D to, Axis x, double middle) {
    Optional<Column> from = best("wind_from_direction");
    if (from.isEmpty()) {
      return;
    }
    double[] directions = table.numbers(from.get());
    var arrow = new Path2D.Double();
    arrow.moveTo(0, -5.5);
    arrow.lineTo(0, 5.5);
    arrow.moveTo(-2.6, 2.4);
    arrow.lineTo(0, 5.5);
    arrow.lineTo(2.6, 2.4);
    to.setColor(MUTED);
    to.setStroke(new BasicStroke(1.1f, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
    double last = Double.NEGATIVE_INFINITY;
    for (int i = 0; i < directions.length; i++) {
      double px = x.at(seconds[i]);
      if (!Double.isNaN(directions[i]) && px - last >= 18) {
        last = px;
        var place = java.awt.geom.AffineTransform.getTranslateInstance(px, middle);
        place.rotate(Math.toRadians(directions[i]));
        to.draw(arrow.createTransformedShape(place));
      }
    }
  }
}
