package org.mesohub.http.wire.pages;

import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.font.FontRenderContext;
import java.awt.font.TextLayout;
import java.awt.geom.AffineTransform;
import java.awt.geom.Path2D;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.Resources;

/**
 * Text on pictures, drawn from outlines of characters: servers have no fonts as a rule, and Java
 * without them cannot write. The outlines cover Latin, Greek and Cyrillic; other scripts use the
 * machine's fonts, or else appear as code points. Thread-safe. Data: {@code glyphs.tsv}.
 */
final class Lettering {
  /** Units of the outlines for the size of the font. */
  private static final double EM = 1000;

  private static final Pattern STEP = Pattern.compile("([MLQCZ])([-0-9 ]*)");

  /** Width and path by face and character; parsed on first use. */
  private static final Map<String, String[]> OUTLINES = read();

  private static final Map<String, Glyph> GLYPHS = new ConcurrentHashMap<>();

  /** A character: its width, and its outline above the line at 0. */
  private record Glyph(int width, Path2D outline) {}

  private Lettering() {}

  private static Map<String, String[]> read() {
    Map<String, String[]> glyphs = new HashMap<>();
    Resources.lines(Lettering.class, "glyphs.tsv")
        .map(line -> line.split("\t", -1))
        .forEach(cells -> glyphs.put(cells[0] + cells[1], new String[] {cells[2], cells[3]}));
    return Map.copyOf(glyphs);
  }

  private static Path2D path(String text) {
    var path = new Path2D.Float(Path2D.WIND_NON_ZERO);
    Matcher step = STEP.matcher(text);
    while (step.find()) {
      String[] numbers = step.group(2).split(" ", -1);
      var at = new float[6];
      for (int i = 0; i < numbers.length && !numbers[i].isEmpty(); i++) {
        at[i] = Integer.parseInt(numbers[i]);
      }
      switch (step.group(1)) {
        case "M" -> path.moveTo(at[0], at[1]);
        case "L" -> path.lineTo(at[0], at[1]);
        case "Q" -> path.quadTo(at[0], at[1], at[2], at[3]);
        case "C" -> path.curveTo(at[0], at[1], at[2], at[3], at[4], at[5]);
        default -> path.closePath();
      }
    }
    return path;
  }

  private static List<Glyph> glyphs(String raw, boolean bold) {
    String text = Normalizer.normalize(raw, Normalizer.Form.NFC).replaceAll("\\p{Cntrl}", " ");
    String face = bold ? "1" : "0";
    String spelled =
        text.codePoints()
            .mapToObj(c ->
                OUTLINES.containsKey(face + Character.toString(c))
                    ? Character.toString(c)
                    : "[U+%04X]".formatted(c))
            .collect(Collectors.joining());
    Glyph shaped = spelled.equals(text) ? null : fromSystemFonts(text, bold);
    return shaped != null
        ? List.of(shaped)
        : spelled
            .chars()
            .mapToObj(c -> GLYPHS.computeIfAbsent(face + (char) c, Lettering::parse))
            .toList();
  }

  private static Glyph parse(String key) {
    String[] outline = Objects.requireNonNull(OUTLINES.get(key));
    return new Glyph(Integer.parseInt(outline[0]), path(outline[1]));
  }

  /** A whole text as one outline, joined and ordered as its script demands; null without a font. */
  private static @Nullable Glyph fromSystemFonts(String text, boolean bold) {
    try {
      var font = new Font(Font.SANS_SERIF, bold ? Font.BOLD : Font.PLAIN, (int) EM);
      if (font.canDisplayUpTo(text) >= 0) {
        return null;
      }
      var layout = new TextLayout(text, font, new FontRenderContext(null, true, true));
      return new Glyph(Math.round(layout.getAdvance()), new Path2D.Float(layout.getOutline(null)));
    } catch (LinkageError | InternalError | RuntimeException noFontSupport) {
      return null; // how a runtime without FreeType or fontconfig fails depends on its release
    }
  }

  /** A text that is at most so many pixels wide, with an ellipsis where it was cut. */
  static String fitted(String text, double size, double widthMax) {
    String fitted = text;
    int kept = text.codePointCount(0, text.length());
    for (double width = width(text, size, false);
        width > widthMax && kept > 0;
        width = width(fitted, size, false)) {
      kept = (int) Math.max(0, kept * widthMax / width);
      fitted = text.substring(0, text.offsetByCodePoints(0, kept)) + "\u2026";
    }
    return fitted;
  }

  /** Width of a text in pixels. */
  static double width(String text, double size, boolean bold) {
    return glyphs(text, bold).stream().mapToDouble(Glyph::width).sum() * size / EM;
  }

  /**
   * Writes a text in the current colour.
   *
   * @param x its left end, its middle or its right end, as {@code align} is 0, 0.5 or 1
   * @param y of the line that it stands on
   * @return where it ends
   */
  static double write(
      Graphics2D to, String text, double x, double y, double size, boolean bold, double align) {
    double at = x - align * width(text, size, bold);
    for (Glyph glyph : glyphs(text, bold)) {
      var place = AffineTransform.getTranslateInstance(at, y);
      place.scale(size / EM, size / EM);
      to.fill(glyph.outline().createTransformedShape(place));
      at += glyph.width() * size / EM;
    }
    return at;
  }
}
