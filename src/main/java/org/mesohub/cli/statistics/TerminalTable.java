package org.mesohub.cli.statistics;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.cli.terminal.TextTable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.observation.Wording;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.weather.statistics.index.IndexColumn;

/** Statistics for people: labels, local times, few digits, and no column that says nothing. */
final class TerminalTable implements TableWriter {
  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);
  private static final Set<String> HIDDEN = Set.of("start", "end");

  /** What a number is of, and how complete it is. */
  private static final List<String> PREFERRED =
      List.of("NETWORK", "STATION", "PERIOD", "VARIABLE", "UNIT", "COVERAGE");

  private final List<String> names;
  private final Map<String, String> indexUnits = new HashMap<>();
  private final int width;
  private boolean begun;

  /**
   * @param indices columns that keep their spelling, and are shown even if they have no value
   */
  TerminalTable(List<TableColumn> columns, List<IndexColumn> indices, int width) {
    indices.forEach(index -> indexUnits.put(index.name(), index.unit()));
    this.width = width;
    this.names = columns.stream().map(TableColumn::name).toList();
  }

  @Override
  public String mediaType() {
    return "text/plain";
  }

  @Override
  public void head(ByteBuilder out) {}

  @Override
  public void rows(Rows rows, ByteBuilder out) {
    List<Integer> shown =
        IntStream.range(0, names.size())
            .filter(c -> !HIDDEN.contains(names.get(c)))
            .filter(c ->
                indexUnits.containsKey(names.get(c))
                    || IntStream.range(0, rows.count()).anyMatch(rows.cells().get(c)::has))
            .boxed()
            .toList();
    var table = new TextTable(true);
    table.row(shown.stream().map(names::get).map(this::heading).toArray(String[]::new));
    for (int row = 0; row < rows.count(); row++) {
      int at = row;
      table.row(shown.stream().map(c -> cell(rows, c, at)).toArray(String[]::new));
    }
    table.prefer(PREFERRED);
    out.append((begun ? "\n" : "") + table.render(width));
    begun = true;
  }

  private String heading(String name) {
    String unit = indexUnits.get(name);
    return unit == null ? name.toUpperCase(Locale.ROOT) : Wording.caption(name, unit);
  }

  /** A basis has variables and marks, such as {@code incomplete}. */
  private static String labelled(String column, String text) {
    return switch (column) {
      case "variable" -> VariableNames.label(text);
      case "unit" -> Wording.symbol(text);
      case "basis" ->
          Stream.of(text.split(" ", -1))
              .map(VariableNames::label)
              .collect(Collectors.joining("; "));
      default -> text;
    };
  }

  private String cell(Rows rows, int column, int row) {
    Cells cells = rows.cells().get(column);
    if (!cells.has(row) && indexUnits.containsKey(names.get(column))) {
      return "?";
    }
    if (!cells.has(row) || cells instanceof Cells.Texts) {
      return labelled(names.get(column), cells.text(row));
    }
    if (cells instanceof Cells.Times times) {
      String own = rows.cells().get(names.indexOf("zone")).text(row);
      ZoneId zone = ZoneId.of(own.isEmpty() ? "UTC" : own);
      return CLOCK.format(Instant.ofEpochMilli(times.micros()[row] / 1_000).atZone(zone));
    }
    var number = BigDecimal.valueOf(cells.number(row));
    BigDecimal rounded =
        Math.abs(cells.number(row)) < 1
            ? number.round(new MathContext(3))
            : number.setScale(2, RoundingMode.HALF_EVEN);
    return rounded.stripTrailingZeros().toPlainString();
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {}
}
