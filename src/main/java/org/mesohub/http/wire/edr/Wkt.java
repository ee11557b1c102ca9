package org.mesohub.http.wire.edr;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.storage.scan.InvalidQueryException;

/** Parses the two-dimensional points and polygons of Well-Known Text (OGC 06-103r4, section 7). */
final class Wkt {
  private static final String NUMBER = "([-+]?+(?:\\d++\\.?+\\d*+|\\.\\d++)(?:[eE][-+]?+\\d++)?+)";
  private static final Pattern POINT = Pattern.compile(NUMBER + "\\s++" + NUMBER);

  private final String text;
  private final String example;
  private int at;

  private Wkt(String text, String example) {
    this.text = text;
    this.example = example;
  }

  /** A POINT or MULTIPOINT. Throws {@link InvalidQueryException}. */
  static List<Point> points(String text) {
    var wkt = new Wkt(text, "POINT(-111.97 40.77)");
    return wkt.geometries("POINT", wkt::enclosedPoint, wkt::memberPoint);
  }

  /** The rings of each polygon of a POLYGON or MULTIPOLYGON. Throws as {@link #points}. */
  static List<List<List<Point>>> polygons(String text) {
    var wkt = new Wkt(text, "POLYGON((-112 40,-111 40,-111 41,-112 40))");
    Supplier<List<List<Point>>> polygon = () -> wkt.list(wkt::ring);
    return wkt.geometries("POLYGON", polygon, polygon);
  }

  private <T> List<T> geometries(String type, Supplier<T> single, Supplier<T> member) {
    boolean multi = accept("MULTI" + type);
    if (!multi && !accept(type)) {
      throw expected(type + " or MULTI" + type);
    }
    List<T> all = multi ? list(member) : List.of(single.get());
    if (!text.substring(at).isBlank()) {
      throw expected("the end");
    }
    return all;
  }

  private <T> List<T> list(Supplier<T> item) {
    require("(");
    var items = new ArrayList<T>();
    do {
      items.add(item.get());
    } while (accept(","));
    require(")");
    return items;
  }

  private List<Point> ring() {
    List<Point> ring = list(this::point);
    if (ring.size() < 4 || ring.get(0).metresTo(ring.get(ring.size() - 1)) > 0) {
      throw expected("a ring of four or more points that ends with its first");
    }
    return ring;
  }

  /** The members of a MULTIPOINT are written with or without parentheses. */
  private Point memberPoint() {
    skipSpaces();
    return text.startsWith("(", at) ? enclosedPoint() : point();
  }

  private Point enclosedPoint() {
    require("(");
    Point point = point();
    require(")");
    return point;
  }

  private Point point() {
    skipSpaces();
    Matcher numbers = POINT.matcher(text).region(at, text.length());
    if (!numbers.lookingAt()) {
      throw expected("a longitude and a latitude with a space between them");
    }
    var point =
        new Point(Double.parseDouble(numbers.group(1)), Double.parseDouble(numbers.group(2)));
    if (Math.abs(point.longitude()) > 180 || Math.abs(point.latitude()) > 90) {
      throw expected("a longitude in -180..180, then a latitude in -90..90");
    }
    at = numbers.end();
    return point;
  }

  private void require(String token) {
    if (!accept(token)) {
      throw expected("'" + token + "'");
    }
  }

  private boolean accept(String token) {
    skipSpaces();
    boolean found = text.regionMatches(true, at, token, 0, token.length());
    at += found ? token.length() : 0;
    return found;
  }

  private void skipSpaces() {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
  }

  private InvalidQueryException expected(String what) {
    return new InvalidQueryException(
        "coords: expected %s at character %d; write two-dimensional WKT such as %s"
            .formatted(what, at + 1, example));
  }
}
