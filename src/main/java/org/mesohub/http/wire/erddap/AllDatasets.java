package org.mesohub.http.wire.erddap;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.http.wire.pattern.MatchBudget;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.RowFunction;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TypedTable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/** ERDDAP's table {@code allDatasets}: a row for each dataset, with the columns of every ERDDAP. */
public final class AllDatasets {
  /** The table itself, which is also its first row. */
  public static final Dataset DATASET =
      new Dataset(
          "allDatasets", "", "* All datasets of this server *", 0, 0, 0, List.of(), Set.of());

  /** Those that do not apply here are empty. */
  public static final List<TableColumn> COLUMNS =
      Stream.of(
              """
              datasetID accessible institution dataStructure cdm_data_type class title
              minLongitude maxLongitude longitudeSpacing minLatitude maxLatitude latitudeSpacing
              minAltitude maxAltitude minTime maxTime timeSpacing griddap subset tabledap
              MakeAGraph sos wcs wms files fgdc iso19115 metadata sourceUrl infoUrl rss email
              testOutOfDate outOfDate summary
              """
                  .strip()
                  .split("\\s+", -1))
          .map(AllDatasets::column)
          .toList();

  /** In the order of {@link Dataset#extent}. */
  private static final List<String> EXTENT =
      List.of("minLongitude", "minLatitude", "maxLongitude", "maxLatitude");

  private static final int DEGREE_DIGITS = 9;

  private AllDatasets() {}

  static boolean is(Dataset dataset) {
    return dataset.id().equals(DATASET.id());
  }

  private static TableColumn column(String name) {
    return switch (name) {
      case "minTime", "maxTime" ->
          new TableColumn(
              name, TableColumn.Source.TIME, null, "seconds since 1970-01-01T00:00:00Z");
      case "minLongitude", "maxLongitude", "longitudeSpacing" ->
          number(name, "deg{east}", "degrees_east");
      case "minLatitude", "maxLatitude", "latitudeSpacing" ->
          number(name, "deg{north}", "degrees_north");
      case "minAltitude", "maxAltitude" -> number(name, "m", "m");
      case "timeSpacing" -> number(name, "s", "seconds");
      case "outOfDate" -> number(name, "", "");
      default -> TypedTable.column(name, ValueKind.TEXT);
    };
  }

  private static TableColumn number(String name, String ucum, String units) {
    return new TableColumn(name, TableColumn.Source.VALUE, Column.decimal(name, 0, ucum), units);
  }

  /** Some datasets after this table. */
  public static List<Dataset> before(List<Dataset> datasets) {
    return Stream.concat(Stream.of(DATASET), datasets.stream()).toList();
  }

  /**
   * The rows that a request selects.
   *
   * @param request parsed with {@link #COLUMNS}
   * @param base URL up to {@code /erddap}
   */
  public static Rows select(TableRequest request, List<Dataset> datasets, String base) {
    List<Dataset> all = before(datasets);
    var budget = new MatchBudget();
    budget.addRows(all.size());
    int[] picks = IntStream.range(0, all.size()).toArray();
    for (Constraint constraint : request.constraints()) {
      picks =
          IntStream.of(picks)
              .filter(constraint.filter(budget).over(cells(constraint.column(), all, base)))
              .toArray();
    }
    Rows rows =
        new Rows(
                all.size(),
                request.columns().stream().map(column -> cells(column, all, base)).toList())
            .gather(picks, picks.length);
    for (RowFunction function : request.functions()) {
      function.add(rows);
      rows = function.finish();
    }
    return rows;
  }

  private static Cells cells(TableColumn column, List<Dataset> datasets, String base) {
    String name = column.name();
    return switch (column.type()) {
      case TEXT -> TypedTable.texts(datasets.size(), row -> text(name, datasets.get(row), base));
      case TIME -> new Cells.Times(datasets.stream().mapToLong(one -> micros(name, one)).toArray());
      case NUMBER -> degrees(EXTENT.indexOf(name), datasets);
    };
  }

  private static long micros(String name, Dataset dataset) {
    if (!dataset.hasTimes()) {
      return Cells.Times.MISSING;
    }
    return name.equals("minTime") ? dataset.firstMicros() : dataset.lastMicros();
  }

  private static Cells degrees(int side, List<Dataset> datasets) {
    var states = new byte[datasets.size()];
    var unscaled = new long[datasets.size()];
    for (int row = 0; row < states.length; row++) {
      List<Double> extent = datasets.get(row).extent();
      boolean known = side >= 0 && !extent.isEmpty();
      states[row] = known ? DEGREE_DIGITS : CellState.MISSING;
      unscaled[row] = known ? Math.round(extent.get(side) * Math.pow(10, DEGREE_DIGITS)) : 0;
    }
    return new Cells.Numbers(states, unscaled);
  }

  private static String text(String name, Dataset dataset, String base) {
    return switch (name) {
      case "datasetID" -> dataset.id();
      case "accessible" -> "public";
      case "dataStructure" -> "table";
      case "class" -> is(dataset) ? "EDDTableFromAllDatasets" : "EDDTable";
      case "tabledap" -> base + "/tabledap/" + dataset.id();
      case "subset" -> base + "/tabledap/" + dataset.id() + ".subset";
      case "metadata" -> base + "/info/" + dataset.id() + "/index";
      case "infoUrl" -> base + "/info/" + dataset.id() + "/index.html";
      case "institution" -> Attributes.institution(dataset);
      case "cdm_data_type", "title", "summary", "sourceUrl" ->
          String.valueOf(Attributes.of(dataset).getOrDefault(name, ""));
      default -> "";
    };
  }
}
