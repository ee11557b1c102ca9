package org.mesohub.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.format.ParquetFile.Field;
import org.mesohub.format.ParquetFile.Type;
import org.mesohub.http.wire.table.ArrowWriter;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.ParquetWriter;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumn.Source;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.node.ClientPrograms;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/** pyarrow, polars and DuckDB read random tables. The name of a file has its seed. */
@Tag("long")
class RandomTablesIT {
  private static final int SEEDS = 60;
  private static final int[] GROUP_ROWS = {0, 1, 1, 2, 7, 8, 9, 24, 65, 700};
  private static final double[] DENSITIES = {0, 0.02, 0.15, 0.5, 1};
  private static final List<String> TEXTS = List.of("", "a", "Zürich 😀", "\"\n", "x".repeat(90));
  private static final List<Type> TABLE_TYPES = List.of(Type.TIME, Type.DOUBLE, Type.TEXT);

  /**
   * @param values null where there is none
   */
  private record Values(Field field, List<Object> values) {}

  /**
   * @param groups the rows of each row group or record batch
   */
  private record Table(List<Integer> groups, List<Values> columns) {}

  @TempDir Path folder;

  @Test
  void everyCellAndTypeIsReadAsItWasWritten() throws IOException {
    for (int seed = 0; seed < SEEDS; seed++) {
      Table export = table(new Random(seed), List.of(Type.values()), seed);
      expect("export" + seed, export);
      Files.write(folder.resolve("export" + seed + ".parquet"), withDictionaries(export));

      Table table = table(new Random(seed), TABLE_TYPES, seed);
      List<TableColumn> columns = table.columns.stream().map(one -> column(one.field)).toList();
      expect("table" + seed, table);
      Files.write(
          folder.resolve("table" + seed + ".parquet"),
          written(table, new ParquetWriter(columns, Map.of())));
      Files.write(
          folder.resolve("table" + seed + ".arrow"), written(table, new ArrowWriter(columns)));
    }

    String files = ": " + 3 * SEEDS + " files";
    assertThat(ClientPrograms.parquetPython(folder, "random_tables.py", folder.toString()))
        .contains("pyarrow" + files, "polars" + files, "duckdb" + files);
  }

  private static Table table(Random random, List<Type> types, int seed) {
    List<Integer> groups =
        random.ints(seed % 4, 0, GROUP_ROWS.length).mapToObj(i -> GROUP_ROWS[i]).toList();
    int rows = groups.stream().mapToInt(count -> count).sum();
    var columns = new ArrayList<Values>();
    for (int i = 0; i < 2 * types.size(); i++) {
      Type type = types.get(i % types.size());
      double density = DENSITIES[random.nextInt(DENSITIES.length)];
      int distinct = random.nextBoolean() ? 3 : 1_000_000;
      var values = new ArrayList<>();
      for (int row = 0; row < rows; row++) {
        values.add(
            random.nextDouble() < density
                ? value(type, random.nextInt(distinct) - distinct / 2)
                : null);
      }
      columns.add(new Values(new Field("c" + i, type), values));
    }
    return new Table(groups, columns);
  }

  private static Object value(Type type, int number) {
    return switch (type) {
      case TIME -> Long.valueOf(number * 4_000_000_001L);
      case FLOAT -> Double.valueOf(number / 10f);
      case DOUBLE -> Double.valueOf(number / 100.0);
      case TEXT -> TEXTS.get(Math.floorMod(number, TEXTS.size())) + (number > 1 ? number : "");
      case DECIMAL -> BigDecimal.valueOf(number * 1_234_567_890_123L, 9).toPlainString();
    };
  }

  private void expect(String name, Table table) throws IOException {
    var columns = new JsonArray();
    for (Values one : table.columns) {
      columns.add(
          JsonObject.of(
              "name", one.field.name(), "type", one.field.type().name(), "values", one.values));
    }
    Files.writeString(folder.resolve(name + ".json"), columns.encode());
  }

  /** As {@code mesohub export} writes a file. */
  private static byte[] withDictionaries(Table table) {
    var file = new ParquetFile(table.columns.stream().map(Values::field).toList());
    var out = new ByteBuilder(0);
    file.head(out);
    int end = 0;
    for (int rows : table.groups) {
      int from = end;
      file.rowGroup(rows, column -> chunk(table.columns.get(column), from, rows), out);
      end += rows;
    }
    file.tail(Map.of(), out);
    return out.toBytes();
  }

  private static ParquetFile.Chunk chunk(Values column, int from, int rows) {
    var chunk = new ParquetChunkBuilder(column.field.type());
    for (int row = 0; row < rows; row++) {
      Object value = column.values.get(from + row);
      if (value != null) {
        chunk.add(
            row,
            switch (column.field.type()) {
              case TIME, DOUBLE -> value;
              case FLOAT -> Float.valueOf(((Double) value).floatValue());
              case TEXT -> ByteBuffer.wrap(((String) value).getBytes(UTF_8));
              case DECIMAL ->
                  new BigDecimal((String) value)
                      .setScale(ParquetFile.DECIMAL_SCALE)
                      .unscaledValue();
            });
      }
    }
    return chunk.build(rows);
  }

  private static TableColumn column(Field field) {
    ValueKind kind = field.type() == Type.TEXT ? ValueKind.TEXT : ValueKind.DECIMAL;
    return field.type() == Type.TIME
        ? new TableColumn(field.name(), Source.TIME, null, "UTC")
        : new TableColumn(field.name(), Source.VALUE, new Column("x", "", 0, 0, "", kind), "");
  }

  private static byte[] written(Table table, TableWriter writer) {
    var out = new ByteBuilder(0);
    writer.head(out);
    int end = 0;
    for (int rows : table.groups) {
      var cells = new ArrayList<Cells>();
      for (Values column : table.columns) {
        cells.add(cells(column.field.type(), column.values.subList(end, end + rows)));
      }
      writer.rows(new Rows(rows, cells), out);
      end += rows;
    }
    writer.tail(out, Map.of());
    return out.toBytes();
  }

  private static Cells cells(Type type, List<Object> values) {
    if (type == Type.TIME) {
      return new Cells.Times(
          values.stream().mapToLong(v -> v == null ? Cells.Times.MISSING : (Long) v).toArray());
    }
    if (type == Type.TEXT) {
      return new Cells.Texts(
          IntStream.range(0, values.size())
              .map(row -> values.get(row) == null ? -1 : row)
              .toArray(),
          values.stream().map(String::valueOf).toArray(String[]::new));
    }
    var states = new byte[values.size()];
    var digits = new long[values.size()];
    for (int row = 0; row < states.length; row++) {
      states[row] = values.get(row) == null ? CellState.MISSING : 2;
      digits[row] = values.get(row) == null ? 0 : Math.round((Double) values.get(row) * 100);
    }
    return new Cells.Numbers(states, digits);
  }
}
