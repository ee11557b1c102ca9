package org.mesohub.cli.terminal;

import java.nio.charset.StandardCharsets;
import org.mesohub.format.CsvText;
import org.mesohub.format.FormulaGuard;

/** Small listings as CSV (RFC 4180 with line feeds). */
public final class Csv {
  private final StringBuilder text = new StringBuilder();

  private final FormulaGuard guard;

  public Csv(FormulaGuard guard, String... heading) {
    this.guard = guard;
    row(heading);
  }

  public void row(String... cells) {
    for (int i = 0; i < cells.length; i++) {
      text.append(i == 0 ? "" : ",")
          .append(new String(CsvText.field(cells[i], guard), StandardCharsets.UTF_8));
    }
    text.append('\n');
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
