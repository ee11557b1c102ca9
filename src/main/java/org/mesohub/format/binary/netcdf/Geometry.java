package org.mesohub.format.binary.netcdf;

import static org.mesohub.format.binary.netcdf.NetcdfTableReader.DECODING;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.cf.CfVariable;
import org.mesohub.format.binary.netcdf.Header.Dimension;
import org.mesohub.format.binary.netcdf.Header.Variable;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;

/**
 * How the observations of a file are arranged (CF appendix H.2): a flat table or single series, an
 * orthogonal or incomplete array of stations and times, or a contiguous or indexed ragged array.
 */
final class Geometry {
  private static final int ROWS_PER_CHECKPOINT = 256;
  private static final Set<String> LATITUDE = Set.of("lat", "latitude", "projection_y_coordinate");
  private static final Set<String> LONGITUDE =
      Set.of("lon", "longitude", "projection_x_coordinate");

  private static final Set<String> ELEVATION =
      Set.of("alt", "altitude", "elevation", "surface_altitude");

  /** Takes the indexes of an observation among the stations, -1 for none, and among the rows. */
  interface Visitor {
    void visit(long station, long row);
  }

  private final Header header;

  /** Null if the file has one time, or one per station. */
  final @Nullable Dimension rows;

  final @Nullable Dimension stations;

  /** The count or index variable of a ragged array. */
  final @Nullable Variable link;

  Geometry(Header header, Variable time) {
    this.header = header;
    this.link =
        find(v ->
            v.shape().size() == 1
                && v.type() != Header.Type.CHAR
                && time.shape().size() == 1
                && (v.text("sample_dimension").equals(time.shape().get(0).name())
                    || (isIndex(v) && v.shape().equals(time.shape()))));
    Dimension found = link == null ? arrayStations(time) : raggedStations(link);
    List<Dimension> others = time.shape().stream().filter(one -> !one.equals(found)).toList();
    this.stations = found;
    Dimension own =
        others.stream()
            .filter(one -> others.size() == 1 || one.length() != 1)
            .findFirst()
            .orElse(null);
    boolean isSnapshot =
        isArray() && find(v -> v.shape().contains(own) && v.shape().contains(found)) == null;
    this.rows = isSnapshot ? null : own;
  }

  private static boolean isIndex(Variable variable) {
    return !variable.text("instance_dimension").isEmpty();
  }

  private @Nullable Variable find(Predicate<Variable> wanted) {
    return header.variables().stream().filter(wanted).findFirst().orElse(null);
  }

  private Dimension raggedStations(Variable variable) {
    if (!isIndex(variable)) {
      return variable.shape().get(0);
    }
    return header.variables().stream()
        .flatMap(v -> v.shape().stream())
        .filter(one -> one.name().equals(variable.text("instance_dimension")))
        .findFirst()
        .orElseThrow(() -> DECODING.damaged("no variable has its instance_dimension"));
  }

  /** The dimension that the data has beside time, and that ids or positions mark as stations. */
  private @Nullable Dimension arrayStations(Variable time) {
    boolean isSingle = time.shape().stream().allMatch(one -> header.length(one) == 1);
    List<Dimension> candidates =
        header.variables().stream()
            .map(Variable::shape)
            .filter(shape -> isSingle || shape.containsAll(time.shape()))
            .flatMap(List::stream)
            .filter(one -> time.shape().size() != 1 || !time.shape().contains(one))
            .distinct()
            .toList();
    List<Predicate<Dimension>> signs =
        List.of(
            one -> has(one, v -> v.text("cf_role").equals("timeseries_id")),
            one -> has(one, v -> isNamed(v, LATITUDE)) && has(one, v -> isNamed(v, LONGITUDE)),
            one -> namesStations(one.name().replaceFirst("s$", "")),
            one -> has(one, v -> KeyHeadings.STATION.contains(Heading.of(v.name()).key())));
    return signs.stream()
        .flatMap(sign -> candidates.stream().filter(sign))
        .findFirst()
        .orElse(null);
  }

  static boolean namesStations(String name) {
    String key = Heading.of(name).key();
    return KeyHeadings.STATION.contains(key) || KeyHeadings.STATION_FALLBACK.contains(key);
  }

  private boolean has(Dimension dimension, Predicate<Variable> wanted) {
    return find(v -> v.shape().equals(List.of(dimension)) && wanted.test(v)) != null;
  }

  static boolean isPosition(CfVariable variable) {
    return Stream.of(Heading.of(variable.name()).key(), variable.attribute().apply("standard_name"))
        .anyMatch(name ->
            LATITUDE.contains(name) || LONGITUDE.contains(name) || ELEVATION.contains(name));
  }

  private static boolean isNamed(Variable variable, Set<String> names) {
    return names.contains(Heading.of(variable.name()).key())
        || names.contains(variable.text("standard_name"));
  }

  /** The dimensions of a variable that are neither rows nor stations, nor of length 1. */
  List<Dimension> others(Variable variable) {
    return variable.shape().stream()
        .filter(one -> !one.equals(rows) && !one.equals(stations) && header.length(one) != 1)
        .toList();
  }

  /** Whether a variable is a field over positions that are not stations. */
  boolean isGrid(Variable variable) {
    List<Dimension> others = others(variable);
    return variable.shape().size() > 1
        && header.variables().stream()
            .filter(v -> isNamed(v, LATITUDE) || isNamed(v, LONGITUDE))
            .anyMatch(v -> !others(v).isEmpty() && others.containsAll(others(v)));
  }

  /** Whether a variable links a further level of a ragged array, as that of profiles. */
  boolean isFurtherLink(Variable variable) {
    return !variable.equals(link)
        && (isIndex(variable) || !variable.text("sample_dimension").isEmpty());
  }

  boolean isArray() {
    return link == null && stations != null;
  }

  /** Whether a variable has a value for each observation. */
  boolean isData(Variable variable) {
    Dimension own = rows == null ? stations : rows;
    return own == null || variable.shape().contains(own);
  }

  long length(@Nullable Dimension dimension) {
    return dimension == null ? 1 : header.length(dimension);
  }

  /** The dimensions that can be the outer one of {@link #walk}; the file's own order first. */
  List<Dimension> outerChoices() {
    Variable array = find(v -> v.shape().contains(rows) && v.shape().contains(stations));
    return (isArray() && array != null ? array.shape().stream() : Stream.ofNullable(rows))
        .filter(one -> one.equals(rows) || one.equals(stations))
        .toList();
  }

  /** The distance between a variable's values along a dimension; 0 if it lacks it. */
  long stride(Variable variable, @Nullable Dimension dimension) {
    List<Dimension> shape = variable.shape();
    int axis = shape.indexOf(dimension);
    return axis < 0
        ? 0
        : shape.stream().skip(axis + 1L).mapToLong(header::length).reduce(1, (a, b) -> a * b);
  }

  /** Visits each observation. Rows of a ragged array that belong to no station are spare. */
  void walk(
      @Nullable Dimension outer, Function<Variable, Values> values, RowSink sink, Visitor visitor) {
    var visited = new long[1];
    Visitor counted =
        (station, row) -> {
          if (++visited[0] % ROWS_PER_CHECKPOINT == 0) {
            sink.checkpoint(0);
          }
          visitor.visit(station, row);
        };
    long stationCount = length(stations);
    long rowCount = length(rows);
    if (link == null) {
      boolean byStation = !Objects.equals(outer, rows);
      for (long i = 0; i < stationCount * rowCount; i++) {
        counted.visit(
            byStation ? i / rowCount : i % stationCount,
            byStation ? i % rowCount : i / stationCount);
      }
    } else if (isIndex(link)) {
      Values indexes = values.apply(link);
      for (long row = 0; row < rowCount; row++) {
        double station = indexes.number(row);
        if (station < 0 || station >= stationCount) {
          throw DECODING.damaged("row %d belongs to none of its stations".formatted(row + 1));
        }
        counted.visit(Double.isNaN(station) ? -1 : (long) station, row);
      }
    } else {
      Values sizes = values.apply(link);
      long row = 0;
      for (long station = 0; station < stationCount; station++) {
        long size = (long) sizes.number(station);
        if (size < 0 || size > rowCount - row) {
          throw DECODING.damaged("its stations have more than its " + rowCount + " rows");
        }
        for (long end = row + size; row < end; row++) {
          counted.visit(station, row);
        }
      }
      for (; row < rowCount; row++) {
        counted.visit(-1, row);
      }
    }
  }
}
