package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.node.HttpProbe.Reply;
import org.mesohub.node.web.Recording.Replay;

/**
 * Replays the requests of rerddap's functions, and reads the responses as it does. A row is
 * returned as the cells of the given columns, separated by spaces.
 */
record RerddapReplay(Replay replay) {
  String version() throws IOException {
    return replay.next("/version").text().replaceFirst("\n", "");
  }

  /** A list, a search or a description. rerddap compares the media type literally. */
  List<String> json(String request, String... columns) throws IOException {
    Reply reply = replay.next(request);
    assertThat(reply.header("content-type")).isEqualTo("application/json;charset=UTF-8");
    JsonObject table = new JsonObject(reply.text()).getJsonObject("table");
    List<Object> names = table.getJsonArray("columnNames").stream().toList();
    assertThat(names).contains((Object[]) columns);
    var rows = new ArrayList<String>();
    for (Object element : table.getJsonArray("rows")) {
      JsonArray row = (JsonArray) element;
      assertThat(row).hasSameSizeAs(names).hasOnlyElementsOfType(String.class);
      rows.add(
          Stream.of(columns)
              .map(name -> row.getString(names.indexOf(name)))
              .collect(Collectors.joining(" ")));
    }
    return rows;
  }

  List<String> datasets() throws IOException {
    return json("tabledap/index.json", "Dataset ID");
  }

  /** The description of a dataset, which rerddap then looks up in the list of tables. */
  List<String> info(String dataset) throws IOException {
    List<String> rows =
        json(
            "info/" + dataset, "Row Type", "Variable Name", "Attribute Name", "Data Type", "Value");
    assertThat(datasets()).contains(dataset);
    return rows;
  }

  /** A table as CSV. rerddap drops the line of units, and takes the types from the DDS. */
  List<String> csv(String request, String... columns) throws IOException {
    List<NamedCsvRecord> rows =
        CsvReader.builder().ofNamedCsvRecord(replay.next(request).text()).stream().toList();
    List<String> dds = replay.next(".dds").text().lines().map(String::strip).toList();
    // It reads two words from each line, and skips two lines at each end.
    assertThat(dds).allMatch(line -> line.matches("\\S+ \\S+"));
    List<String> declarations = dds.subList(2, dds.size() - 2);
    assertThat(declarations)
        .map(line -> line.substring(line.indexOf(' ') + 1, line.length() - 1))
        .isEqualTo(rows.get(0).getHeader());
    assertThat(declarations).containsAnyOf("Float64 air_temperature;", "String datasetID;");
    return rows.stream()
        .skip(1)
        .map(row -> Stream.of(columns).map(row::getField).collect(Collectors.joining(" ")))
        .toList();
  }

  /** The observations as Parquet, with DuckDB in the place of nanoparquet. */
  List<String> parquet(Path file) throws IOException, SQLException {
    Files.write(file, replay.next(".parquetWMeta").bytes());
    String query =
        """
        SELECT concat_ws(' ', network, station, strftime(make_timestamp(epoch_us(time)), '%Y-%m-%dT%H:%M:%SZ'), air_temperature)
        FROM read_parquet(?)
        """;
    try (var duckdb = DriverManager.getConnection("jdbc:duckdb:");
        var statement = duckdb.prepareStatement(query)) {
      statement.setString(1, file.toString());
      var rows = new ArrayList<String>();
      for (var result = statement.executeQuery(); result.next(); ) {
        rows.add(result.getString(1));
      }
      return rows;
    }
  }
}
