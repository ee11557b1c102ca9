package org.mesohub.format.table.layout.providers;

import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.source.noaa.Decoder;
import org.mesohub.format.source.noaa.NdbcColumns;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;
import org.mesohub.observation.notice.PutCode;

/**
 * Standard meteorological files of the National Data Buoy Center. Files before 2007 have no row of
 * units, those before 2005 no minute, and those before 1999 two-digit years.
 */
public final class NdbcLayout extends ArchiveLayout {
  private static final String TITLE = "NDBC";

  /** Yearly, monthly (with a month from 1 to c), real-time and five-day files. */
  private static final Pattern NAME =
      Pattern.compile(
          "(?i)(?:([a-z0-9]{4,7}?)hb?(?:19|20)[0-9]{2}|([0-9][0-9a-z]{4}|[a-z][a-z0-9]{2}[a-z][0-9])(?:[1-9a-c]20[0-9]{2}|_5day)?|([0-9]{7}))(?:[. ].*)?");

  /**
   * Columns of continuous winds, wave summaries and other products with the same kind of header.
   */
  private static final List<String> OTHER_PRODUCTS = List.of("GDR", "SwH", "OTMP", "PTIME");

  public NdbcLayout() {
    super(TITLE);
  }

  @Override
  public @Nullable Table find(TableSample sample) {
    Table found =
        sample.find(table ->
            year(table) >= 0
                && table.hasAll("MM", "DD", "hh")
                && table.names().stream().anyMatch(NdbcColumns::isKnown)
                && (hasUnitRow(table) || hasOwnNames(table)));
    return found != null && hasUnitRow(found) ? found.takeUnitRow() : found;
  }

  private static int year(Table table) {
    return table.hasAll("YY") ? table.indexOf("YY") : table.indexOf("YYYY");
  }

  private static boolean hasUnitRow(Table table) {
    TableRow next = table.next();
    return next != null && next.cell(year(table)).matches("(?i)#?yr");
  }

  /** Whether the names are NDBC's beyond doubt, so that its units apply without a row of units. */
  private static boolean hasOwnNames(Table table) {
    return table.hasAll("WVHT", "DPD") || table.hasAll("WSPD", "GST", "ATMP");
  }

  /** Year, month, day, hour and, if there is one, minute; only their case separates MM from mm. */
  private static int[] times(Table table) {
    int month = table.indexOf("MM");
    IntStream minute =
        IntStream.range(0, table.width())
            .filter(i -> i != month && table.name(i).matches("(?i)mm|mn"))
            .limit(1);
    return IntStream.concat(
            IntStream.of(year(table), month, table.indexOf("DD"), table.indexOf("hh")), minute)
        .toArray();
  }

  @Override
  public TableSection open(Table table) {
    if (OTHER_PRODUCTS.stream().anyMatch(table::hasAll)) {
      throw new FormatException(PutCode.NDBC_NOT_STANDARD.of());
    }
    int[] times = times(table);
    boolean hasShortYears = table.values(times[0]).stream().limit(1).anyMatch(y -> y.length() <= 2);
    String format = (hasShortYears ? "yy" : "yyyy") + " MM dd HH" + (times.length > 4 ? " mm" : "");
    var known = TimeField.Known.zone(ZoneOffset.UTC).withFormat(format);
    int id = table.indexOf("STN");
    int[] keys = IntStream.concat(IntStream.of(times), IntStream.of(id)).toArray();
    var plan =
        new TablePlan("ndbc", table, new TimeField(table, known, times))
            .rows(station(table, id), fields(table, keys));
    // TIDE was added during 2000, and the earlier rows of that year's files end before it.
    boolean mayLackTide = times.length == 4 && table.indexOf("TIDE") == table.width() - 1;
    return (mayLackTide ? plan.lastUsedIndex(table.width() - 2) : plan).open();
  }

  private static KeyField station(Table table, int index) {
    if (index >= 0) {
      return KeyField.station(table.context(), index);
    }
    return ArchiveStations.ofFile(table, NAME)
        .map(id -> KeyField.station(table.context(), id))
        .orElseThrow(() ->
            ArchiveStations.noStation(
                TITLE, "names its station only in a file name such as 41001h2023.txt"));
  }

  @Override
  Table withOwnNames(Table mapped) {
    Table own = find(mapped.sample());
    return own != null && own.names().equals(mapped.names()) ? own : mapped;
  }

  @Override
  Function<Integer, @Nullable Decoder> decoders(Table table) {
    return index -> NdbcColumns.decoder(table, index);
  }
}
