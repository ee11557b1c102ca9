package org.mesohub.cli.statistics;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.mesohub.cli.terminal.TextTable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.web.table.Cells;
import org.mesohub.web.table.Rows;
import org.mesohub.web.table.TableColumn;
import org.mesohub.web.table.TableWriter;

/** Statistics for people: local times, few digits, and no column that says nothing. */
final class TerminalTable implements TableWriter {
  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);
  private static final Set<String> HIDDEN = Set.of("start", "end");

  private final List<String> names;
  private final Set<String> indices;
  private boolean begun;

  /**
   * @param indices columns that keep their spelling, and are shown even if they have no value
   */
  TerminalTable(List<TableColumn> columns, Set<String> indices) {
    this.indices = indices;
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
            .filter(
                c ->
                    indices.contains(names.get(c))
                        || IntStream.range(0, rows.count()).anyMatch(rows.cells().get(c)::has))
            .boxed()
            .toList();
    var table = new TextTable(true);
    table.row(
        shown.stream()
            .map(names::get)
            .map(name -> indices.contains(name) ? name : name.toUpperCase(Locale.ROOT))
            .toArray(String[]::new));
    for (int row = 0; row < rows.count(); row++) {
      int at = row;
      table.row(shown.stream().map(c -> cell(rows, c, at)).toArray(String[]::new));
    }
    out.append((begun ? "\n" : "") + table.render());
    begun = true;
  }

  private String cell(Rows rows, int column, int row) {
    Cells cells = rows.cells().get(column);
    if (!cells.has(row) && indices.contains(names.get(column))) {
      return "?";
    }
    if (!cells.has(row) || cells instanceof Cells.Texts) {
      return cells.text(row);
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
