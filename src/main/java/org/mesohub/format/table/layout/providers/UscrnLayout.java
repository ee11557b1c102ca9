package org.mesohub.format.table.layout.providers;

import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.source.noaa.Decoder;
import org.mesohub.format.source.noaa.UscrnProduct;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;

/**
 * Five-minute, hourly and daily files of the U.S. Climate Reference Network. They have no heading,
 * unless the lines of the product's HEADERS.txt were put before them.
 */
public final class UscrnLayout extends ArchiveLayout {
  private static final String TITLE = "USCRN";
  private static final String STATION = "WBANNO";

  private static final Pattern WBAN = Pattern.compile("[0-9]{4,5}");
  private static final Pattern DATE = Pattern.compile("20[0-9]{2}[01][0-9][0-3][0-9]");

  public UscrnLayout() {
    super(TITLE);
  }

  @Override
  public @Nullable Table find(TableSample sample) {
    Table headed =
        sample.find(table ->
            table.hasAll(STATION)
                && (table.hasAll("UTC_DATE", "UTC_TIME") || table.hasAll("LST_DATE"))
                && UscrnProduct.named(table) != null);
    if (headed == null) {
      return headless(sample);
    }
    TableRow next = headed.next();
    return next != null && next.cell(headed.indexOf(STATION)).equalsIgnoreCase("XXXXX")
        ? headed.skipRow()
        : headed;
  }

  private static @Nullable Table headless(TableSample sample) {
    for (UscrnProduct product : UscrnProduct.ALL) {
      List<String> names = product.names();
      Table table = headless(sample, names, UscrnLayout::isTitle, row -> isRow(row, names));
      if (table != null) {
        return table;
      }
    }
    return null;
  }

  /** Also the lines of a bulletin's heading, with which the hourly updates begin. */
  private static boolean isTitle(TableRow row) {
    return row.isComment() || row.cells().stream().noneMatch(cell -> DATE.matcher(cell).matches());
  }

  private static boolean isRow(TableRow row, List<String> names) {
    if (row.count() < names.size() || !row.isEmptyFrom(names.size())) {
      return false;
    }
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      if ((name.equals(STATION) && !WBAN.matcher(row.cell(i)).matches())
          || (name.endsWith("_DATE") && !DATE.matcher(row.cell(i)).matches())
          || (name.endsWith("_TYPE") && !List.of("R", "C", "U").contains(row.cell(i)))) {
        return false;
      }
    }
    return true;
  }

  @Override
  public TableSection open(Table table) {
    int station = table.indexOf(STATION);
    TimeField time = time(table);
    if (time.needsZone()) {
      throw Question.of(ReadOption.ZONE, "this USCRN table has only local standard time")
          .refusal(
              "nothing was stored: pass the station's zone, as --zone America/Chicago or --zone -06:00");
    }
    return new TablePlan("uscrn", table, time)
        .rows(
            ArchiveStations.ofColumn(table, station, ArchiveStations.WBAN_DIGITS, TITLE),
            fields(table, station))
        .open();
  }

  private static TimeField time(Table table) {
    if (table.hasAll("UTC_DATE", "UTC_TIME")) {
      var utc = TimeField.Known.zone(ZoneOffset.UTC).withFormat("yyyyMMdd HHmm");
      return new TimeField(table, utc, table.indexOf("UTC_DATE"), table.indexOf("UTC_TIME"));
    }
    int date = table.indexOf("LST_DATE");
    if (UscrnProduct.DAILY.equals(UscrnProduct.named(table))) {
      return new TimeField(table, TimeField.Known.NOTHING.withFormat("yyyyMMdd"), date)
          .inStandardTime()
          .atEndOfDay(row -> true);
    }
    if (!table.hasAll("LST_TIME")) {
      throw new FormatException(
          "this USCRN table has no time of day; nothing was stored: keep UTC_DATE and UTC_TIME");
    }
    var local = TimeField.Known.NOTHING.withFormat("yyyyMMdd HHmm");
    return new TimeField(table, local, date, table.indexOf("LST_TIME")).inStandardTime();
  }

  @Override
  Table withOwnNames(Table mapped) {
    Table own = find(mapped.sample());
    return own == null || own.width() != mapped.width() ? mapped : own;
  }

  @Override
  Function<Integer, @Nullable Decoder> decoders(Table table) {
    UscrnProduct product = UscrnProduct.named(table);
    return index -> product == null ? null : product.decoder(table, index);
  }

  @Override
  boolean isAuxiliary(String name) {
    return name.matches("(?i)(UTC|LST)_(DATE|TIME)|CRX_VN|.+_FLAG");
  }
}
