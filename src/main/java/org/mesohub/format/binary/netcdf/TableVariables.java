package org.mesohub.format.binary.netcdf;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.cf.CfVariable;
import org.mesohub.format.binary.container.ArchiveMembers;
import org.mesohub.format.binary.netcdf.Header.Dimension;
import org.mesohub.format.binary.netcdf.Header.Variable;
import org.mesohub.format.read.LongValues;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.mapping.ColumnMapping;

/** Selects and names the variables of a file that become columns. */
final class TableVariables {
  /** Values of a vertical coordinate; each makes a column of each variable. */
  static final int LEVELS_MAX = 64;

  /** Prefix of a position per row, which replaces the station's nominal one (CF H.2.3). */
  private static final String PRECISE = "precise_";

  /**
   * @param levelAxis the vertical coordinate variable of a further dimension, if it has one
   */
  record Entry(String name, Variable variable, @Nullable Variable levelAxis) {}

  private final Header header;
  final Geometry geometry;
  final Variable time;
  private final Set<String> names;

  /** Whether a mapping refers to the id by its own name. */
  private final boolean keepsIdName;

  final List<Entry> entries = new ArrayList<>();

  /** The variable that identifies the stations; null if the table reader is left to find one. */
  final @Nullable Variable id;

  TableVariables(
      Header header, Geometry geometry, Variable time, ColumnMapping mapping, RowSink sink) {
    this.header = header;
    this.geometry = geometry;
    this.time = time;
    this.names = header.variables().stream().map(Variable::name).collect(Collectors.toSet());
    this.id = id();
    this.keepsIdName =
        id != null && mapping.roles().values().stream().anyMatch(List.of(id.name())::equals);
    Set<String> auxiliary =
        header.variables().stream()
            .flatMap(v -> Stream.of("bounds", "climatology", "grid_mapping").map(v::text))
            .collect(Collectors.toSet());
    var skipped = new ArrayList<Variable>();
    for (Variable variable : header.variables()) {
      sink.checkpoint(0);
      String name = variable.name();
      // Where networks share a station id, the writer adds network/station as the unique id.
      boolean redundant =
          names.contains(PRECISE + name)
              || (name.equals("timeseries_id") && names.contains("station"));
      if (variable.equals(geometry.link) || redundant || auxiliary.contains(name)) {
        continue;
      }
      List<Dimension> others = geometry.others(variable);
      Variable axis = others.size() == 1 ? levelAxis(others.get(0)) : null;
      boolean isRepeated = Set.copyOf(variable.shape()).size() < variable.shape().size();
      if (geometry.isFurtherLink(variable)
          || (!others.isEmpty() && (variable.equals(time) || geometry.isGrid(variable)))) {
        throw unsupported(variable);
      } else if (!isRepeated && (others.isEmpty() || (axis != null && geometry.isData(variable)))) {
        entries.add(new Entry(heading(variable), variable, axis));
      } else if (!variable.equals(axis)) {
        skipped.add(variable);
      }
    }
    Variable lost = skipped.stream().filter(geometry::isData).findFirst().orElse(null);
    if (lost != null
        && entries.stream()
            .noneMatch(one -> !TimeAxis.isTime(one.variable) && geometry.isData(one.variable))) {
      throw unsupported(lost);
    }
    if (!skipped.isEmpty()) {
      sink.warn(
          "skipped netCDF variables of other dimensions: "
              + NetcdfTable.list(skipped.stream().map(Variable::name).toList()));
    }
  }

  /** A variable with the attributes that are texts. */
  static CfVariable described(Variable variable) {
    return new CfVariable(
        variable.name(), units(variable), variable.type() != Header.Type.CHAR, variable::text);
  }

  static String units(Variable variable) {
    return TimeAxis.isTime(variable) ? "UTC" : LongValues.truncate(variable.text("units"));
  }

  private @Nullable Variable levelAxis(Dimension dimension) {
    List<Variable> found =
        header.variables().stream()
            .filter(v -> v.shape().equals(List.of(dimension)) && described(v).isVertical())
            .toList();
    return found.size() == 1 && header.length(dimension) <= LEVELS_MAX ? found.get(0) : null;
  }

  /** A variable {@code station} prevails, unless it may only number the stations of an array. */
  private @Nullable Variable id() {
    Predicate<Variable> ofStations =
        v -> geometry.stations != null && v.shape().equals(List.of(geometry.stations));
    Predicate<Variable> isId =
        ofStations.and(v -> KeyHeadings.STATION.contains(Heading.of(v.name()).key()));
    List<Predicate<Variable>> signs =
        List.of(
            v ->
                v.name().equals("station") && (v.type() == Header.Type.CHAR || !ofStations.test(v)),
            v -> v.text("cf_role").equals("timeseries_id"),
            isId.and(v -> !v.name().equals(v.shape().get(0).name())),
            isId,
            ofStations.and(v -> Geometry.namesStations(v.name())),
            ofStations.and(v -> v.name().equals(v.shape().get(0).name())));
    return signs.stream()
        .flatMap(sign -> header.variables().stream().filter(sign))
        .findFirst()
        .orElse(null);
  }

  private String heading(Variable variable) {
    String name = variable.name();
    if (variable.equals(time) && !names.contains("time")) {
      return "time";
    }
    if (variable.equals(id) && !keepsIdName) {
      return "station";
    }
    if (name.equals("station") && !keepsIdName) {
      return "station_index";
    }
    String nominal = name.startsWith(PRECISE) ? name.substring(PRECISE.length()) : name;
    return names.contains(nominal) ? nominal : name;
  }

  static FormatException unsupported(Variable variable) {
    return new FormatException(
        "the netCDF variable %s(%s) is a grid, a profile or another array that is not over time, station and height; extract the series of its stations, and mark their ids with cf_role = timeseries_id"
            .formatted(
                ArchiveMembers.label(variable.name()),
                NetcdfTable.list(variable.shape().stream().map(Dimension::name).toList())));
  }
}
