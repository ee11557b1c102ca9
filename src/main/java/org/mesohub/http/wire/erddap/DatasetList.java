package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.http.wire.table.TypedTable;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * Tables about datasets: all of them, those that a search finds, and what one of them holds.
 *
 * @param names of columns
 * @param rows a text for each column
 */
public record DatasetList(List<String> names, List<List<String>> rows) {
  private static final List<String> COLUMNS =
      List.of(
          "griddap",
          "Subset",
          "tabledap",
          "Make A Graph",
          "wms",
          "files",
          "Title",
          "Summary",
          "FGDC",
          "ISO 19115",
          "Info",
          "Background Info",
          "RSS",
          "Institution",
          "Dataset ID");

  private static final int ITEMS_DEFAULT = 1_000;

  /**
   * A page of datasets.
   *
   * @param base URL up to {@code /erddap}
   * @param type file type, for the links
   */
  public static DatasetList of(List<Dataset> datasets, String base, String type, Params params) {
    int items = count(params, "itemsperpage", ITEMS_DEFAULT);
    long from = (count(params, "page", 1) - 1L) * items;
    return new DatasetList(
        COLUMNS,
        datasets.stream().skip(from).limit(items).map(one -> row(one, base, type)).toList());
  }

  private static int count(Params params, String name, int missing) {
    if (!params.has(name)) {
      return missing;
    }
    double count = Params.number(name, params.get(name));
    if (count < 1 || count > Integer.MAX_VALUE) {
      throw new InvalidQueryException(name + ": expected a number of at least 1");
    }
    return (int) count;
  }

  private static List<String> row(Dataset dataset, String base, String type) {
    String table = base + "/tabledap/" + dataset.id();
    return List.of(
        "",
        table + ".subset",
        type.equals("html") ? table + ".html" : table,
        "",
        "",
        "",
        dataset.title(),
        Attributes.summary(dataset),
        "",
        "",
        base + "/info/" + dataset.id() + "/index." + type,
        "",
        "",
        Attributes.institution(dataset),
        dataset.id());
  }

  /**
   * Datasets that a search by fields finds, except by those of {@link #categories}; {@code (ANY)}
   * stands for no restriction.
   */
  public static List<Dataset> advanced(List<Dataset> datasets, Params params, long nowMicros) {
    String protocol = field(params, "protocol");
    if (!(protocol.isEmpty() || protocol.equalsIgnoreCase("tabledap"))) {
      return List.of();
    }
    double from = number(params, "mintime", nowMicros);
    double to = number(params, "maxtime", nowMicros);
    double[] box = {
      number(params, "minlon", nowMicros),
      number(params, "minlat", nowMicros),
      number(params, "maxlon", nowMicros),
      number(params, "maxlat", nowMicros)
    };
    return SearchText.search(datasets, params.get("searchfor")).stream()
        .filter(dataset -> !(dataset.lastMicros() / 1e6 < from))
        .filter(dataset -> !(dataset.firstMicros() / 1e6 > to))
        .filter(dataset -> touches(dataset.extent(), box))
        .toList();
  }

  /** What a search asks for by categories: attribute → value, as {@link Categories#of} has it. */
  public static Map<String, String> categories(Params params) {
    var wanted = new TreeMap<String, String>();
    for (String attribute : Categories.ALL) {
      String value = field(params, attribute.toLowerCase(Locale.ROOT));
      if (!value.isEmpty()) {
        wanted.put(attribute, Categories.safe(value));
      }
    }
    return wanted;
  }

  private static String field(Params params, String name) {
    String value = params.get(name);
    return value.equals("(ANY)") ? "" : value;
  }

  /** NaN when nothing is said. */
  private static double number(Params params, String name, long nowMicros) {
    String value = field(params, name);
    if (value.isEmpty()) {
      return Double.NaN;
    }
    return name.endsWith("time")
        ? TimeValue.parse(value, nowMicros / 1e6)
        : Params.number(name, value);
  }

  /** Whether a dataset has stations in a box, some of whose sides may be NaN for none. */
  private static boolean touches(List<Double> extent, double[] box) {
    boolean open = Arrays.stream(box).allMatch(Double::isNaN);
    return open
        || (!extent.isEmpty()
            && !(extent.get(2) < box[0])
            && !(extent.get(3) < box[1])
            && !(extent.get(0) > box[2])
            && !(extent.get(1) > box[3]));
  }

  /** Everything that is said of a dataset and its columns. */
  public static DatasetList info(Dataset dataset, List<TableColumn> columns) {
    return new DatasetList(
        List.of("Row Type", "Variable Name", "Attribute Name", "Data Type", "Value"),
        HeaderText.info(dataset, columns));
  }

  /** As a file of a type. */
  public ByteBuilder write(String type, FormulaGuard guard) {
    TableWriter writer = writer(type, guard);
    var cells = new ArrayList<Cells>();
    for (int i = 0; i < names.size(); i++) {
      int column = i;
      cells.add(TypedTable.texts(rows.size(), row -> rows.get(row).get(column)));
    }
    var out = new ByteBuilder(16_384);
    writer.head(out);
    writer.rows(new Rows(rows.size(), cells), out);
    writer.tail(out, Map.of());
    return out;
  }

  public String mediaType(String type) {
    return writer(type, FormulaGuard.ON).mediaType();
  }

  private TableWriter writer(String type, FormulaGuard guard) {
    List<TableColumn> columns =
        names.stream()
            .map(name -> new TableColumn(name, TableColumn.Source.STATION, null, ""))
            .toList();
    return switch (type) {
      case "csv", "csvp" -> OutputFormat.csv.writer(columns, guard);
      case "tsv", "tsvp" -> OutputFormat.tsv.writer(columns, guard);
      case "json" -> OutputFormat.json.writer(columns, guard);
      case "html", "htmlTable" -> OutputFormat.html.writer(columns, guard);
      case "csv0", "tsv0", "jsonlKVP", "jsonlCSV1", "jsonlCSV" ->
          FileType.parse(type).writer(Dataset.ANY, columns, guard);
      default ->
          throw new InvalidQueryException(
              "fileType=."
                  + type
                  + " isn't supported for lists; supported types are .csv, .tsv, .json,"
                  + " .jsonlCSV1, .jsonlKVP and .html");
    };
  }
}
