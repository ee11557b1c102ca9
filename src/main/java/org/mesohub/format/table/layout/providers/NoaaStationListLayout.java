package org.mesohub.format.table.layout.providers;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.source.noaa.Positions;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.layout.stationlist.StationListSection;
import org.mesohub.observation.Column;
import org.mesohub.observation.station.Description.Field;

/**
 * NOAA's station lists {@code isd-history.csv} and {@code ghcnh-station-list.csv}, with the ids
 * that the archives' observations have.
 */
public final class NoaaStationListLayout implements TableLayout {
  private static final Pattern ISD_ID = Pattern.compile("[0-9A-Z]{6}[0-9]{5}");

  private static final Map<Field, String[]> TEXTS =
      Map.of(
          Field.NAME, new String[] {"STATION NAME", "NAME"},
          Field.STATE, new String[] {"STATE", "ST"},
          Field.COUNTRY, new String[] {"CTRY", "ISO_CODE"});

  @Override
  public @Nullable Table find(TableSample sample) {
    return sample.find(table ->
        (table.hasAll("USAF", "WBAN", "LAT", "LON", "BEGIN")
                || table.hasAll("GHCN_ID", "LATITUDE", "LONGITUDE", "WMO_ID"))
            && table.headings().stream().noneMatch(NoaaStationListLayout::isTime));
  }

  /** Observations that were joined with a list have its columns too. */
  private static boolean isTime(Heading heading) {
    return heading.key().equals("year")
        || (KeyHeadings.isTime(heading) && !heading.key().matches("begin|end"));
  }

  private static String isdId(TableRow row, int usaf, int wban) {
    return ArchiveStations.padded(row.cell(usaf), ArchiveStations.USAF_DIGITS)
        + ArchiveStations.padded(row.cell(wban), ArchiveStations.WBAN_DIGITS);
  }

  @Override
  public TableSection open(Table table) {
    int latitude = index(table, "LAT", "LATITUDE");
    int longitude = index(table, "LON", "LONGITUDE");
    int elevation = index(table, "ELEV(M)", "ELEVATION");
    int usaf = table.indexOf("USAF");
    int wban = table.indexOf("WBAN");
    StationListSection placed = list(table);
    placed.position(latitude, Column.decimal("latitude", 0, "deg"));
    placed.position(longitude, Column.decimal("longitude", 0, "deg"));
    if (elevation >= 0) {
      placed.position(elevation, Column.decimal("surface_altitude", 0, "m"));
    }
    StationListSection unplaced = list(table);
    List<Integer> keys =
        table.hasAll("GHCN_ID") ? List.of(table.indexOf("GHCN_ID")) : List.of(usaf, wban);
    unplaced.others(placed.others(keys, Map.of(), Set.of()));
    return new TableSection() {
      @Override
      public String format() {
        return placed.format();
      }

      @Override
      public Table table() {
        return table;
      }

      @Override
      public @Nullable String read(TableRow row) {
        if (!table.hasAll("GHCN_ID") && !ISD_ID.matcher(isdId(row, usaf, wban)).matches()) {
          return "USAF and WBAN are not an id of six and five characters";
        }
        return (Positions.isUnknown(row, latitude, longitude) ? unplaced : placed).read(row);
      }

      @Override
      public void finish() {
        placed.finish();
        unplaced.finish();
      }
    };
  }

  private static StationListSection list(Table table) {
    int usaf = table.indexOf("USAF");
    int wban = table.indexOf("WBAN");
    KeyField station =
        table.hasAll("GHCN_ID")
            ? KeyField.station(table.context(), table.indexOf("GHCN_ID"))
            : KeyField.station(table.context(), row -> isdId(row, usaf, wban));
    var list = new StationListSection(table, station, KeyField.network(table.context()));
    TEXTS.forEach((field, names) -> list.text(field, index(table, names[0], names[1]), ""));
    return list;
  }

  private static int index(Table table, String name, String otherwise) {
    return table.hasAll(name) ? table.indexOf(name) : table.indexOf(otherwise);
  }
}
