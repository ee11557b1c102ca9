package org.mesohub.cli.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Reads exports with DuckDB, which may download nothing. */
final class DuckDb {
  private DuckDb() {}

  static String dataSet(Path folder) {
    return "read_parquet('" + folder + "/*/*.parquet', hive_partitioning = true)";
  }

  /** The rows without their nulls; numbers as decimals without trailing zeros. */
  static List<Map<String, String>> query(String sql) throws SQLException {
    var settings = new Properties();
    settings.setProperty("autoinstall_known_extensions", "false");
    settings.setProperty("threads", "1");
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:", settings);
        Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      List<Map<String, String>> rows = new ArrayList<>();
      while (result.next()) {
        Map<String, String> row = new LinkedHashMap<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          Object value = result.getObject(i);
          if (value != null) {
            row.put(result.getMetaData().getColumnName(i), text(value));
          }
        }
        rows.add(row);
      }
      return rows;
    }
  }

  private static String text(Object value) {
    if (value instanceof OffsetDateTime time) {
      return time.withOffsetSameInstant(ZoneOffset.UTC).toString();
    }
    return value instanceof Number ? number(value.toString()) : value.toString();
  }

  private static String number(String text) {
    return new BigDecimal(text).stripTrailingZeros().toPlainString();
  }

  static String value(String sql) throws SQLException {
    return query(sql).get(0).values().iterator().next();
  }

  /** Asserts that a data set has the rows of a CSV file of {@code get}, in the promised order. */
  static void assertSameRows(Path folder, Path csv) throws SQLException {
    List<Map<String, String>> expected =
        query(
            """
            SELECT * REPLACE (epoch_us(time::TIMESTAMP) AS time), left(time, 7) AS month
            FROM read_csv('%s', all_varchar = true, header = true, quote = '"', escape = '"')
            """
                .formatted(csv));
    for (Map<String, String> row : expected) {
      row.replaceAll((name, text) ->
          name.endsWith("!text") || List.of("network", "station", "month").contains(name)
              ? text
              : number(text));
    }
    expected.sort(
        Comparator.<Map<String, String>, String>comparing(row -> row.get("month"))
            .thenComparing(row -> row.get("network"))
            .thenComparing(row -> row.get("station"))
            .thenComparing(row -> Long.parseLong(row.get("time"))));
    assertThat(query("SELECT * REPLACE (epoch_us(time) AS time) FROM " + dataSet(folder)))
        .isNotEmpty()
        .isEqualTo(expected);
  }
}
