package org.mesohub.format.table.layout.providers;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.mesohub.format.source.metar.PeriodGroups;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.observation.Column;
import org.mesohub.observation.Units;

/** The amounts and extremes of an IEM download that only its {@code metar} column has. */
record IemRemarks(int index, boolean hasHourlyAmounts, boolean inFahrenheit)
    implements FieldReader {
  private static final String FAHRENHEIT = "[degF]";

  IemRemarks(Table table) {
    this(
        table.indexOf("metar"),
        table.indexOf("p01i") >= 0 || table.indexOf("p01m") >= 0,
        table.indexOf("tmpf") >= 0 || table.indexOf("tmpc") < 0);
  }

  @Override
  public void read(TableRow row, CellWriter out) {
    PeriodGroups.of(row.cell(index))
        .forEach((column, text) -> {
          if (inFahrenheit && column.unit().equals("Cel")) {
            write(
                Column.decimal(column.variable(), column.intervalSeconds(), FAHRENHEIT),
                fahrenheit(Double.parseDouble(text)),
                out);
          } else if (column.intervalSeconds() > 3_600 || !hasHourlyAmounts) {
            write(column, new BigDecimal(text), out);
          }
        });
  }

  /** ASOS measures whole degrees Fahrenheit, and reports them in tenths of a degree Celsius. */
  private static BigDecimal fahrenheit(double celsius) {
    double exact = Units.convert(celsius, "Cel", FAHRENHEIT);
    boolean whole = Math.abs(exact - Math.rint(exact)) < 0.1;
    return BigDecimal.valueOf(exact).setScale(whole ? 0 : 2, RoundingMode.HALF_UP);
  }

  private static void write(Column column, BigDecimal value, CellWriter out) {
    out.decimal(out.slot(column), value.unscaledValue().longValueExact(), value.scale());
  }
}
