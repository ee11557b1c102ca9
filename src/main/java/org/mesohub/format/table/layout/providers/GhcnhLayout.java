package org.mesohub.format.table.layout.providers;

import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.source.noaa.Decoder;
import org.mesohub.format.source.noaa.GhcnhColumns;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;

/** NOAA's hourly Global Historical Climatology Network, with any of its columns. */
public final class GhcnhLayout extends ArchiveLayout {
  private static final String TITLE = "GHCNh";
  private static final String[] TIME_PARTS = {"Year", "Month", "Day", "Hour", "Minute"};

  /** A country, one of GHCN's network codes, and an id with a digit. */
  private static final Pattern GHCN_ID = Pattern.compile("[A-Z]{2}[AUCIMNLW][0-9][A-Z0-9-]{7}");

  public GhcnhLayout() {
    super(TITLE);
  }

  @Override
  public @Nullable Table find(TableSample sample) {
    return sample.find(table ->
        (table.hasAll("DATE") || table.hasAll(TIME_PARTS))
            && (hasCodedElement(table) || isSelection(table)));
  }

  /** Others also write temperature_quality_code, so that needs a second sign. */
  private static boolean hasCodedElement(Table table) {
    return IntStream.range(0, table.width()).anyMatch(i -> GhcnhColumns.isElement(table, i))
        && (hasGhcnIds(table)
            || table.names().stream()
                .anyMatch(name -> name.matches("(?i).+_(Measurement_Code|Source_Station_ID)")));
  }

  /** NCEI's data service leaves out the attributes of the elements that were asked for. */
  private static boolean isSelection(Table table) {
    List<String> keys = List.of("STATION", "DATE", "NAME", "Station_name");
    return table.names().containsAll(keys.subList(0, 2))
        && IntStream.range(0, table.width()).anyMatch(i -> GhcnhColumns.hasElementName(table, i))
        && IntStream.range(0, table.width())
            .allMatch(i ->
                GhcnhColumns.hasElementName(table, i)
                    || keys.contains(table.name(i))
                    || table.name(i).matches("LATITUDE|LONGITUDE|ELEVATION"))
        && hasGhcnIds(table);
  }

  private static boolean hasGhcnIds(Table table) {
    return table.values(station(table)).stream().anyMatch(id -> GHCN_ID.matcher(id).matches());
  }

  private static int station(Table table) {
    return table.hasAll("STATION") ? table.indexOf("STATION") : table.indexOf("Station_ID");
  }

  private static int[] times(Table table) {
    return table.hasAll(TIME_PARTS)
        ? Stream.of(TIME_PARTS).mapToInt(table::indexOf).toArray()
        : new int[] {table.indexOf("DATE")};
  }

  @Override
  public TableSection open(Table table) {
    var time = new TimeField(table, TimeField.Known.zone(ZoneOffset.UTC), times(table));
    return new TablePlan("ghcnh", table, time)
        .joinReports()
        .allowStrayQuotes()
        .rows(
            ArchiveStations.ofColumn(table, station(table), 0, TITLE),
            fields(table, reportKey(table)))
        .open();
  }

  @Override
  Function<Integer, @Nullable Decoder> decoders(Table table) {
    return index -> GhcnhColumns.decoder(table, index);
  }

  @Override
  int[] reportKey(Table table) {
    return IntStream.concat(IntStream.of(station(table)), IntStream.of(times(table))).toArray();
  }

  @Override
  boolean isAuxiliary(String name) {
    return name.equalsIgnoreCase("DATE") || GhcnhColumns.isAttribute(name);
  }
}
