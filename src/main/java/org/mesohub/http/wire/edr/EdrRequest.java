package org.mesohub.http.wire.edr;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.DoublePredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Params;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Suggestions;

/** A query of a collection. Every method throws {@link InvalidQueryException} for a bad one. */
public final class EdrRequest {
  public static final String JSON = "application/json";
  public static final String GEOJSON = "application/geo+json";
  static final String COVERAGE_JSON = "application/prs.coverage+json";
  static final String CRS = "OGC:CRS84";

  /** The first is the default: OWSLib cannot send a unit. */
  static final List<String> DISTANCE_UNITS = List.of("km", "m", "mi");

  private static final Map<String, Double> METRES = Map.of("km", 1e3, "m", 1.0, "mi", 1_609.344);

  /** A position matches the stations within this distance, as coordinates are rounded. */
  private static final double POSITION_METRES = 10;

  private static final String EVERYWHERE = "f token scope partial";

  /** OWSLib spells {@code parameter-name} as {@code parameter_names}. */
  private static final String QUERIES =
      EVERYWHERE + " datetime crs parameter-name parameter_names standard_name level z";

  /** The resources below a collection, with their own options. */
  public enum Kind {
    LOCATIONS("bbox limit group"),
    LOCATION("qc raw"),
    POSITION("qc raw coords group"),
    RADIUS("qc raw coords within within-units limit group"),
    AREA("qc raw coords group");

    private final Set<String> options;

    Kind(String own) {
      options = Set.of((QUERIES + " " + own).split(" "));
    }
  }

  private final Params params;
  private final TimeRange range;
  private final DoublePredicate levels;
  final List<TimeRange> times;

  /** The elevations within the box, in metres; NaN, an unknown one, is within any. */
  final DoublePredicate elevations;

  final boolean isGeoJson;
  final @Nullable Shape shape;
  final @Nullable BoundingBox box;
  final Quality quality;
  final RuleMode rules;

  /** Most stations, the nearest that have values. */
  final int limit;

  public EdrRequest(Kind kind, Params params) {
    params.allow(kind.options);
    params.choice("crs", CRS, "CRS84", "http://www.opengis.net/def/crs/OGC/1.3/CRS84");
    this.params = params;
    String format =
        kind == Kind.LOCATIONS
            ? params.choice("f", "GeoJSON", "json")
            : params.choice("f", "CoverageJSON", "GeoJSON", "json");
    isGeoJson = kind == Kind.LOCATIONS || format.equals("GeoJSON");
    times =
        params.has("datetime")
            ? params.list("datetime").stream().map(EdrRequest::range).toList()
            : List.of(TimeRange.ALL);
    range = times.stream().reduce(TimeRange::span).orElseThrow();
    levels = levels(params, "level").and(levels(params, "z"));
    shape =
        switch (kind) {
          case POSITION -> new Shape.Circles(Wkt.points(params.get("coords")), POSITION_METRES);
          case RADIUS -> new Shape.Circles(Wkt.points(params.get("coords")), metres(params));
          case AREA -> new Shape.Polygons(Wkt.polygons(params.get("coords")));
          case LOCATIONS, LOCATION -> null;
        };
    String form =
        "west,south,east,north such as -112,40,-111,41, or west,south,bottom,east,north,top";
    if (params.list("bbox").size() == 6) {
      double[] sides = params.numbers("bbox", form, 6);
      box = new BoundingBox(sides[0], sides[1], sides[3], sides[4]);
      elevations = between(sides[2], sides[5]).or(Double::isNaN);
    } else {
      box = params.box(form);
      elevations = metres -> true;
    }
    boolean raw = params.isSet("raw");
    quality =
        params.has("qc")
            ? Quality.valueOf(
                params.choice("qc", "keep", "mark", "remove").toUpperCase(Locale.ROOT))
            : Quality.byDefault(raw);
    rules = raw ? RuleMode.RAW : RuleMode.APPLY;
    limit = params.has("limit") ? limit(params.get("limit")) : Integer.MAX_VALUE;
  }

  /** Checks the options of a resource that is not a query. */
  public static void checkDocument(Params params) {
    params.allow(Set.of(EVERYWHERE.split(" ")));
    params.choice("f", "json");
  }

  public TimeRange range() {
    return range;
  }

  public String mediaType() {
    return isGeoJson ? GEOJSON : COVERAGE_JSON;
  }

  private static TimeRange range(String datetime) {

    String[] ends = datetime.split("/", 2);
    boolean isInterval = ends.length == 2;
    long first = isInterval && isOpen(ends[0]) ? Long.MIN_VALUE : instant(ends[0]);
    long last = isInterval && isOpen(ends[1]) ? Long.MAX_VALUE - 1 : instant(ends[ends.length - 1]);
    if (last < first) {
      throw new InvalidQueryException("datetime: the end is before the start; swap the two");
    }
    return new TimeRange(first, last + 1).intersect(TimeRange.ALL);
  }

  private static boolean isOpen(String end) {
    return end.isEmpty() || end.equals("..");
  }

  /** A date alone is refused: as an instant it would omit the rest of its day. */
  private static long instant(String text) {
    long micros = Timestamps.parse(text.toUpperCase(Locale.ROOT));
    if (micros == Timestamps.INVALID || !text.contains(":")) {
      throw new InvalidQueryException(
          "datetime: '%.40s' is not a date with a time; write 2024-06-01T12:00:00Z, or START/END with .. for an open end, and the + of an offset as %%2B"
              .formatted(text));
    }
    return micros;
  }

  private static double metres(Params params) {
    double within = params.has("within") ? Params.number("within", params.get("within")) : -1;
    if (within < 0) {
      throw new InvalidQueryException(
          "within: give a radius that is not negative, as in within=20&within-units=km");
    }
    String unit = params.choice("within-units", DISTANCE_UNITS.toArray(String[]::new));
    return within * METRES.getOrDefault(unit, Double.NaN);
  }

  private static int limit(String text) {
    if (!text.matches("[1-9][0-9]{0,8}")) {
      throw new InvalidQueryException(
          "limit: '%.40s' is not a number of stations such as 5".formatted(text));
    }
    return Integer.parseInt(text);
  }

  /** Heights, ranges {@code MIN/MAX} and series {@code Rcount/first/step}. */
  private static DoublePredicate levels(Params params, String name) {
    DoublePredicate any = metres -> !params.has(name);
    for (String item : params.list(name)) {
      boolean isSeries = item.matches("R[0-9]+/.+/.+");
      double[] parts =
          Stream.of(isSeries ? item.substring(1).split("/", 3) : item.split("/", 2))
              .mapToDouble(part -> Params.number(name, part))
              .toArray();
      any =
          any.or(
              isSeries
                  ? series(parts[0], parts[1], parts[2])
                  : between(parts[0], parts[parts.length - 1]));
    }
    return any;
  }

  private static DoublePredicate between(double one, double other) {
    return metres -> metres >= Math.min(one, other) && metres <= Math.max(one, other);
  }

  private static DoublePredicate series(double count, double first, double step) {
    return metres -> {
      long index = Math.round((metres - first) / step);
      return index >= 0 && index < count && Math.abs(first + index * step - metres) < 1e-6;
    };
  }

  /** Whether a time within {@link #range} is requested. */
  boolean includes(long micros) {
    return times.size() == 1 || times.stream().anyMatch(one -> one.contains(micros));
  }

  boolean namesParameters() {
    return params.has("parameter-name") || params.has("parameter_names");
  }

  /** The requested ones among the parameters of a collection. */
  List<Parameter> select(List<Parameter> all) {
    Set<String> names =
        known(all.stream().map(Parameter::name), "parameter-name", "parameter_names");
    Set<String> standardNames =
        known(all.stream().flatMap(one -> Stream.ofNullable(one.standardName())), "standard_name");
    return all.stream()
        .filter(one -> names.isEmpty() || names.contains(one.name()))
        .filter(one -> standardNames.isEmpty() || standardNames.contains(one.standardName()))
        .filter(one -> {
          BigDecimal level = one.level();
          return levels.test(level == null ? Double.NaN : level.doubleValue());
        })
        .toList();
  }

  /** The values of an option in any of its spellings. */
  private Set<String> known(Stream<String> offered, String... option) {
    List<String> known = offered.distinct().toList();
    Set<String> given =
        Stream.of(option).flatMap(name -> params.list(name).stream()).collect(Collectors.toSet());
    for (String value : given) {
      if (!known.contains(value)) {
        throw new InvalidQueryException(
            "%s: the collection has no '%.80s'; the closest of its parameter_names are %s"
                .formatted(option[0], value, Suggestions.nearest(value, known)));
      }
    }
    return given;
  }
}
