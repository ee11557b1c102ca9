package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.NetcdfFile;
import org.mesohub.http.wire.table.NetcdfFile.Variable;
import org.mesohub.http.wire.table.RowFunctions;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * NetCDF as CF has it for time series: the rows of one station after the other, and how many each
 * has (a contiguous ragged array).
 */
record RaggedLayout(Dataset dataset, List<TableColumn> columns) implements NetcdfWriter.Layout {
  private static final List<String> OF_STATIONS =
      List.of("network", "station", "latitude", "longitude", "altitude");

  /** Where and when a value was observed: without these named beside it, xarray has no axes. */
  private static final List<String> COORDINATES =
      List.of("time", "latitude", "longitude", "altitude");

  private static final String PRECISE = "precise_";

  NetcdfWriter writer() {
    List<String> names = columns.stream().map(TableColumn::name).toList();
    if (!names.contains("station") || !names.contains("time")) {
      throw new InvalidQueryException(
          "Requests for .ncCF files must include all of: station, time.");
    }
    List<String> keys = Stream.of("network", "station", "time").filter(names::contains).toList();
    return new NetcdfWriter(RowFunctions.of("orderBy", columns, keys), this);
  }

  @Override
  public void write(Rows rows, Map<String, String> notes, ByteBuilder out) {
    int[] starts = starts(rows);
    int stations = starts.length - 1;
    List<String> precise = precise(rows, starts);
    String coordinates =
        Stream.concat(
                COORDINATES.stream().filter(name -> index(name) >= 0),
                precise.stream().map(name -> PRECISE + name))
            .collect(Collectors.joining(" "));
    Dataset subset = new FileExtent(columns).add(rows).of(dataset);
    var variables = new ArrayList<Variable>();
    for (int i = 0; i < columns.size(); i++) {
      TableColumn column = columns.get(i);
      Cells cells = rows.cells().get(i);
      Map<String, Object> attributes = Attributes.of(column, subset);
      if (column.name().equals("station")) {
        variables.addAll(ids(rows.gather(starts, stations), attributes));
      } else if (OF_STATIONS.contains(column.name())) {
        variables.addAll(
            perStation(column, attributes, cells, starts, precise.contains(column.name())));
      } else {
        if (!COORDINATES.contains(column.name())) {
          attributes.put("coordinates", coordinates);
        }
        variables.add(Variable.of(column, attributes, "obs", cells, rows.count()));
      }
    }
    var sizes = new long[stations];
    Arrays.setAll(sizes, i -> (long) starts[i + 1] - starts[i]);
    variables.add(
        Variable.counts(
            "rowSize",
            Map.of(
                "long_name", "Number of observations of this station", "sample_dimension", "obs"),
            "timeseries",
            sizes));
    Map<String, Object> global = Attributes.ofFile(subset.licensedAs(notes), columns);
    global.putAll(notes);
    NetcdfFile.write(out, global, Map.of("timeseries", stations, "obs", rows.count()), variables);
  }

  /**
   * The coordinates that need a value per row. Once a station has moved, a row without a value
   * cannot be assumed to have the nominal one.
   */
  private List<String> precise(Rows rows, int[] starts) {
    List<String> position =
        COORDINATES.stream()
            .filter(name -> OF_STATIONS.contains(name) && index(name) >= 0)
            .toList();
    boolean moved =
        position.stream().anyMatch(name -> varies(rows.cells().get(index(name)), starts, false));
    return position.stream()
        .filter(name -> moved && varies(rows.cells().get(index(name)), starts, true))
        .toList();
  }

  /** Whether some station has two values; with {@code gaps}, a missing one counts. */
  private static boolean varies(Cells cells, int[] starts, boolean gaps) {
    int[] first = firstRows(cells, starts);
    for (int i = 0; i < starts.length - 1; i++) {
      for (int row = starts[i]; row < starts[i + 1] && cells.has(first[i]); row++) {
        if (cells.has(row)
            ? Double.compare(cells.number(row), cells.number(first[i])) != 0
            : gaps) {
          return true;
        }
      }
    }
    return false;
  }

  /** Of each station, the first row with a value, if it has one. */
  private static int[] firstRows(Cells cells, int[] starts) {
    int[] first = starts.clone();
    for (int i = 0; i < starts.length - 1; i++) {
      while (first[i] < starts[i + 1] - 1 && !cells.has(first[i])) {
        first[i]++;
      }
    }
    return first;
  }

  /** CF 9.5 demands unique ids; where networks share one, {@code timeseries_id} takes the role. */
  private List<Variable> ids(Rows stations, Map<String, Object> attributes) {
    int count = stations.count();
    TableColumn column = columns.get(index("station"));
    Cells ids = stations.cells().get(index("station"));
    if (IntStream.range(0, count).mapToObj(ids::text).distinct().count() == count) {
      return List.of(Variable.of(column, attributes, "timeseries", ids, count));
    }
    Cells networks = stations.cells().get(index("network"));
    Cells qualified = Cells.texts(count, i -> networks.text(i) + "/" + ids.text(i));
    var role = new LinkedHashMap<>(attributes);
    role.put("long_name", "Network and station id");
    attributes.remove("cf_role");
    return List.of(
        Variable.of(column, attributes, "timeseries", ids, count),
        Variable.of(column.withName("timeseries_id"), role, "timeseries", qualified, count));
  }

  /** The first value of each station; if a station moves, every row's too (CF H.2.3). */
  private static List<Variable> perStation(
      TableColumn column,
      Map<String, Object> attributes,
      Cells cells,
      int[] starts,
      boolean moves) {
    int stations = starts.length - 1;
    int[] first = firstRows(cells, starts);
    Variable nominal =
        Variable.of(column, attributes, "timeseries", cells.gather(first, stations), stations);
    if (!moves) {
      return List.of(nominal);
    }
    var precise = new LinkedHashMap<>(attributes);
    precise.keySet().removeIf(name -> name.equals("axis") || name.startsWith("_Coordinate"));
    return List.of(
        nominal,
        Variable.of(
            column.withName(PRECISE + column.name()), precise, "obs", cells, starts[stations]));
  }

  /** Where each station's rows begin, and at last their number. */
  private int[] starts(Rows rows) {
    int station = index("station");
    int network = index("network");
    var starts = IntStream.builder();
    for (int row = 0; row < rows.count(); row++) {
      if (row == 0
          || differ(rows.cells().get(station), row)
          || (network >= 0 && differ(rows.cells().get(network), row))) {
        starts.add(row);
      }
    }
    starts.add(rows.count());
    return starts.build().toArray();
  }

  private int index(String name) {
    return columns.stream().map(TableColumn::name).toList().indexOf(name);
  }

  private static boolean differ(Cells cells, int row) {
    return !cells.text(row - 1).equals(cells.text(row));
  }
}
