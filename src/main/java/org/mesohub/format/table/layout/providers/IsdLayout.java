package org.mesohub.format.table.layout.providers;

import java.time.ZoneOffset;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.source.noaa.Decoder;
import org.mesohub.format.source.noaa.IsdColumns;
import org.mesohub.format.source.noaa.ReportKind;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;

/** NOAA's Integrated Surface Database as CSV ("global hourly"), with any of its columns. */
public final class IsdLayout extends ArchiveLayout {
  static final int ID_DIGITS = ArchiveStations.USAF_DIGITS + ArchiveStations.WBAN_DIGITS;

  private static final String TITLE = "ISD";

  public IsdLayout() {
    super(TITLE);
  }

  @Override
  public @Nullable Table find(TableSample sample) {
    return sample.find(table -> table.hasAll("DATE") && hasGroup(table));
  }

  /** SLP and OC1 look like numbers with a decimal comma, so they do not suffice. */
  private static boolean hasGroup(Table table) {
    return IntStream.range(0, table.width())
        .filter(i -> ReportKind.index(table) >= 0 || !table.name(i).matches("(?i)SLP|OC1"))
        .anyMatch(i -> IsdColumns.isGroup(table, i));
  }

  @Override
  public TableSection open(Table table) {
    int station = table.indexOf("STATION");
    int date = table.indexOf("DATE");
    int type = ReportKind.index(table);
    var time = new TimeField(table, TimeField.Known.zone(ZoneOffset.UTC), date);
    return new TablePlan("isd", table, time)
        .joinReports()
        .only(row -> ReportKind.of(row, type) != ReportKind.MONTH)
        .rows(
            ArchiveStations.ofColumn(table, station, ID_DIGITS, TITLE),
            fields(table, station, date, type))
        .open();
  }

  @Override
  Function<Integer, @Nullable Decoder> decoders(Table table) {
    return index -> IsdColumns.decoder(table, index);
  }

  @Override
  int[] reportKey(Table table) {
    return new int[] {table.indexOf("STATION"), table.indexOf("DATE")};
  }
}
