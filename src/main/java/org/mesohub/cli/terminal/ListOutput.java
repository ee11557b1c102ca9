package org.mesohub.cli.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.format.FormulaGuard;

/** Renders a list: by default as a table on a terminal, otherwise as CSV. */
public final class ListOutput {
  private final boolean table;
  private final List<String[]> rows = new ArrayList<>();

  /**
   * @param format "table", "csv", or null to choose by who reads
   */
  public ListOutput(Console console, @Nullable String format, String... heading) {
    if (format != null && !format.equals("table") && !format.equals("csv")) {
      throw CliException.usage("--format " + format + ": expected table or csv");
    }
    this.table = format == null ? console.outTerminal() : format.equals("table");
    rows.add(heading);
  }

  public boolean isTable() {
    return table;
  }

  public boolean isEmpty() {
    return rows.size() == 1;
  }

  public void row(String... cells) {
    rows.add(cells);
  }

  public String render(FormulaGuard guard) {
    if (table) {
      var text = new TextTable(true);
      String[] heading = rows.get(0).clone();
      for (int i = 0; i < heading.length; i++) {
        heading[i] = heading[i].toUpperCase(Locale.ROOT);
      }
      text.row(heading);
      rows.stream().skip(1).forEach(text::row);
      return text.render();
    }
    var csv = new Csv(guard, rows.get(0));
    rows.stream().skip(1).forEach(csv::row);
    return csv.toString();
  }
}
