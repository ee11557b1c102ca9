package org.mesohub.format.binary.netcdf;

import static org.mesohub.format.binary.netcdf.NetcdfTableReader.DECODING;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.cf.CfColumn;
import org.mesohub.format.binary.cf.CfColumns;
import org.mesohub.format.binary.cf.CfVariable;
import org.mesohub.format.binary.cf.ValidRange;
import org.mesohub.format.binary.container.ArchiveMembers;
import org.mesohub.format.binary.container.BinaryTable;
import org.mesohub.format.binary.container.Layer;
import org.mesohub.format.binary.netcdf.Header.Dimension;
import org.mesohub.format.binary.netcdf.Header.Variable;
import org.mesohub.format.binary.netcdf.Outputs.Levels;
import org.mesohub.format.binary.netcdf.TableRows.Output;
import org.mesohub.format.binary.netcdf.TableRows.Stamp;
import org.mesohub.format.binary.netcdf.TableVariables.Entry;
import org.mesohub.format.read.AdjustedMark;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.LongValues;
import org.mesohub.format.table.CellRow;
import org.mesohub.format.table.heading.CfFlags;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.observation.notice.PutCode;

/** Passes the observations of a netCDF file, classic or netCDF-4, to the table reader as CSV. */
final class NetcdfTable {
  private static final int NAMES_SHOWN_MAX = 20;

  /** Global attributes that name the only station of a file. */
  private static final List<String> STATION_ATTRIBUTES =
      List.of("station_id", "station", "wmo_platform_code", "Site_ID");

  private final Layer layer;
  private final RowSink sink;
  private final Header header;
  private final Storage storage;
  private final ColumnMapping mapping;
  private final Variable time;
  private final Geometry geometry;
  private final TableVariables variables;
  private final List<Entry> entries;
  private final @Nullable Variable bounds;
  private final @Nullable Dimension outer;
  private final Map<Variable, Values> opened = new IdentityHashMap<>();

  NetcdfTable(Layer layer, Header header, Storage storage) {
    AdjustedMark.check(header.texts());
    this.layer = layer;
    this.sink = layer.sink();
    this.header = header;
    this.storage = storage;
    this.mapping = ColumnMapping.parse(layer.options().hints().mapping());
    BatchFiller.checkColumns(header.variables().size() / 2);
    this.time = TimeAxis.require(header);
    if (header.records() < 0 && header.variables().stream().anyMatch(Variable::isRecord)) {
      throw DECODING.damaged("its number of records is not set");
    }
    this.geometry = new Geometry(header, time);
    this.variables = new TableVariables(header, geometry, time, mapping, sink);
    this.entries = variables.entries;
    this.bounds = bounds();
    this.outer =
        geometry.outerChoices().stream()
            .min(Comparator.comparingDouble(this::heldBytes))
            .orElse(null);
  }

  static String list(List<String> names) {
    return names.stream()
        .limit(NAMES_SHOWN_MAX)
        .map(ArchiveMembers::label)
        .collect(Collectors.joining(", "));
  }

  private @Nullable Variable bounds() {
    Variable found = header.variable(time.text("bounds"));
    if (found == null) {
      return null;
    }
    List<Dimension> others = geometry.others(found);
    if (found.type() == Header.Type.CHAR
        || others.size() != 1
        || header.length(others.get(0)) != 2
        || !time.shape().stream()
            .allMatch(one -> header.length(one) == 1 || found.shape().contains(one))) {
      sink.warn(
          "the netCDF time bounds %s are not a pair of numbers for each time, so they are ignored"
              .formatted(ArchiveMembers.label(found.name())));
      return null;
    }
    return found;
  }

  private Stream<Variable> used() {
    return Stream.concat(
            entries.stream().flatMap(entry -> Stream.of(entry.variable(), entry.levelAxis())),
            Stream.of(time, bounds, geometry.link))
        .filter(Objects::nonNull)
        .distinct();
  }

  private double heldBytes(@Nullable Dimension order) {
    return used().mapToDouble(variable -> storage.heldBytes(variable, order)).sum();
  }

  /** The least room that a variable takes. Variables that overlap would multiply the work. */
  private double dataBytes(Variable variable) {
    return variable.shape().stream()
        .mapToDouble(header::length)
        .reduce(Math.max(1, variable.valueBytes()), (a, b) -> a * b);
  }

  private Values values(Variable variable) {
    return opened.computeIfAbsent(
        variable, v -> DECODING.call(() -> new Values(storage.open(v, outer), v, geometry)));
  }

  void read() {
    double observations =
        (double) geometry.length(geometry.rows)
            * (geometry.isArray() ? geometry.length(geometry.stations) : 1);
    if (Math.max(observations, used().mapToDouble(this::dataBytes).sum())
        > storage.capacityBytes()) {
      throw DECODING.damaged("its variables are longer than the file");
    }
    layer.reserve(
        (long) Math.min(heldBytes(outer), 1L << 60),
        "a row of the netCDF file",
        "put it with fewer variables or smaller chunks");
    if (variables.id == null
        && geometry.length(geometry.stations) > 1
        && !mapping.describesColumns()) {
      throw new FormatException(PutCode.NETCDF_LACKS_IDS.of(geometry.length(geometry.stations)));
    }
    // An id without a value only carries attributes.
    entries.removeIf(entry ->
        entry.variable().equals(variables.id)
            && entry.variable().shape().isEmpty()
            && !values(entry.variable()).isPresent(0));
    warnOfIndexIds();
    warnOfZone();
    TimeCoordinate times = times();
    var table = new BinaryTable(layer, "netCDF", layer.options(), sink);
    var rows = new TableRows(outputs(times, table.row), times, geometry.isArray(), table);
    walk(rows::write);
    rows.finish();
    for (Entry entry : entries) {
      if (values(entry.variable()).hasInvalid()) {
        ValidRange.warn(entry.variable().name(), sink);
      }
    }
  }

  /** FLUXNET's files count local time, and state its offset only in a global attribute. */
  private void warnOfZone() {
    String zone = header.texts().getOrDefault("TimeZone", "").strip();
    if (zone.matches("[-+]?[0-9.]*[1-9][0-9.]*")) {
      sink.warn(PutCode.NETCDF_ZONE_IGNORED.of(ArchiveMembers.label(zone)));
    }
  }

  /** Stations that are numbered from 0 or 1 would merge with those of any other such file. */
  private void warnOfIndexIds() {
    Variable id = variables.id;
    if (id == null
        || id.type() == Header.Type.CHAR
        || geometry.stations == null
        || !id.shape().equals(List.of(geometry.stations))
        || mapping.roles().containsKey(ColumnMapping.Role.STATION)
        || mapping.roleConstants().containsKey(ColumnMapping.Role.STATION)) {
      return;
    }
    Values ids = values(id);
    long count = geometry.length(geometry.stations);
    double first = count == 0 ? Double.NaN : ids.number(0);
    if ((first == 0 || first == 1)
        && LongStream.range(0, count).allMatch(i -> ids.number(i) == first + i)) {
      sink.warn(
          PutCode.NETCDF_NUMBERS_STATIONS.of(
              ArchiveMembers.label(id.name()), (long) first, (long) first + count - 1));
    }
  }

  private TimeCoordinate times() {
    return bounds == null
        ? new TimeCoordinate(time, values(time), TimeAxis.of(time), null, 0)
        : new TimeCoordinate(
            time,
            values(time),
            TimeAxis.of(TimeAxis.isTime(bounds) ? bounds : time),
            values(bounds),
            geometry.stride(bounds, geometry.others(bounds).get(0)));
  }

  /** Visits the observations that belong to a station; any other must be unused. */
  private void walk(Geometry.Visitor visitor) {
    Values times = values(time);
    geometry.walk(
        outer,
        this::values,
        sink,
        (station, row) -> {
          if (station >= 0) {
            visitor.visit(station, row);
          } else if (times.isPresent(row)) {
            throw DECODING.damaged("row %d belongs to none of its stations".formatted(row + 1));
          }
        });
  }

  private List<Output> outputs(TimeCoordinate times, CellRow cells) {
    List<CfVariable> described =
        entries.stream()
            .map(entry ->
                new CfVariable(
                    entry.name(),
                    TableVariables.units(entry.variable()),
                    entry.variable().type() != Header.Type.CHAR
                        && !TimeAxis.isTime(entry.variable())
                        && !entry.variable().equals(variables.id),
                    values(entry.variable())::list))
            .toList();
    List<@Nullable Levels> levels = levels(described);
    var located = new ArrayList<CfColumns.Located>();
    for (int i = 0; i < entries.size(); i++) {
      Levels own = levels.get(i);
      located.add(
          new CfColumns.Located(
              described.get(i),
              own == null ? List.of() : own.all(),
              entries.get(i).levelAxis() != null));
    }
    CfColumns.Time surveyed = times.survey(this::walk);
    List<CfColumn> columns = CfColumns.of(located, surveyed, mapping, sink);
    if (times.isIrregular() && columns.stream().anyMatch(CfColumn::spansBounds)) {
      sink.warn(
          "the netCDF time bounds have more than %d different lengths, so statistics and amounts are stored at their end without an interval"
              .formatted(TimeCoordinate.LENGTHS_MAX));
    }
    List<CfFlags> flags = CfColumns.flags(described, columns, mapping);
    var builder =
        new Outputs(variables, this::values, columns, levels, surveyed.seconds(), times, cells);
    var groups = new ArrayList<List<Output>>();
    for (int i = 0; i < entries.size(); i++) {
      groups.add(builder.ofValues(i, described.get(i), flags));
    }
    return Stream.concat(
            globalStation(cells),
            CfFlags.merged(groups, flags, builder::ofFlags).stream().flatMap(List::stream))
        .toList();
  }

  private Stream<Output> globalStation(CellRow cells) {
    boolean isNamed =
        !layer.options().hints().settings().station().isEmpty()
            || mapping.roleConstants().containsKey(ColumnMapping.Role.STATION)
            || entries.stream().anyMatch(entry -> Geometry.namesStations(entry.name()));
    Variable id = variables.id;
    return Stream.concat(
            STATION_ATTRIBUTES.stream().map(name -> header.texts().getOrDefault(name, "").strip()),
            Stream.of(id == null ? "" : id.text("short_name")))
        .filter(name -> !isNamed && !name.isEmpty())
        .limit(1)
        .map(LongValues::truncate)
        .map(name -> new Output("station", Stamp.ANY, (s, r) -> true, (s, r) -> cells.text(name)));
  }

  /** The levels of each variable, or null. */
  private List<@Nullable Levels> levels(List<CfVariable> described) {
    List<@Nullable CfVariable> coordinates = CfVariable.verticals(described);
    Map<Variable, Levels> known = new IdentityHashMap<>();
    var all = new ArrayList<@Nullable Levels>();
    for (int i = 0; i < entries.size(); i++) {
      Variable axis = entries.get(i).levelAxis();
      Variable named = coordinate(entries.get(i).variable(), described.indexOf(coordinates.get(i)));
      Levels levels =
          axis != null
              ? known.computeIfAbsent(axis, this::axisLevels)
              : named == null ? null : known.computeIfAbsent(named, this::observedLevels);
      all.add(levels);
    }
    return all;
  }

  /** The coordinate of a vertical dimension of length 1, or else the entry at a position. */
  private @Nullable Variable coordinate(Variable variable, int position) {
    for (Dimension dimension : variable.shape()) {
      Variable own = dimension.length() == 1 ? header.variable(dimension.name()) : null;
      if (own != null && opened.containsKey(own) && TableVariables.described(own).isVertical()) {
        return own;
      }
    }
    return position < 0 ? null : entries.get(position).variable();
  }

  private Levels axisLevels(Variable axis) {
    CfVariable coordinate = TableVariables.described(axis);
    Values values = values(axis);
    List<String> all =
        LongStream.range(0, header.length(axis.shape().get(0)))
            .mapToObj(i -> coordinate.level(values.number(i)))
            .toList();
    if (all.stream().distinct().count() < all.size()) {
      throw new FormatException(
          "the netCDF coordinate %s repeats a level; give each its own height"
              .formatted(ArchiveMembers.label(axis.name())));
    }
    return new Levels(values, all, Map.of());
  }

  /** A coordinate that varies freely, such as the height above a snow surface, gives no levels. */
  private Levels observedLevels(Variable variable) {
    CfVariable coordinate = TableVariables.described(variable);
    Values values = values(variable);
    var heights = new TreeSet<Double>();
    walk((station, row) -> {
      if (heights.size() <= TableVariables.LEVELS_MAX) {
        heights.add(values.number(values.index(station, row)));
      }
    });
    if (heights.size() > TableVariables.LEVELS_MAX) {
      sink.warn(
          "the netCDF coordinate %s has more than %d values, so it is stored as a column and not as levels"
              .formatted(ArchiveMembers.label(variable.name()), TableVariables.LEVELS_MAX));
      heights.clear();
    }
    Map<Double, String> byValue = new TreeMap<>();
    heights.forEach(height -> byValue.put(height, coordinate.level(height)));
    return new Levels(values, byValue.values().stream().distinct().toList(), byValue);
  }
}
