package org.mesohub.format.table.layout.providers;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.source.noaa.Positions;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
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
  private static final String NO_ISD_ID = "USAF and WBAN are not an id of six and five characters";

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

  @Override
  public TableSection open(Table table) {
    int ghcn = table.indexOf("GHCN_ID");
    int usaf = table.indexOf("USAF");
    int wban = table.indexOf("WBAN");
    Function<TableRow, String> isdId =
        row ->
            ArchiveStations.padded(row.cell(usaf), ArchiveStations.USAF_DIGITS)
                + ArchiveStations.padded(row.cell(wban), ArchiveStations.WBAN_DIGITS);
    TableContext context = table.context();
    KeyField station =
        ghcn < 0 ? KeyField.station(context, isdId) : KeyField.station(context, ghcn);
    var list = new StationListSection(table, station, KeyField.network(context));
    if (ghcn < 0) {
      list.checkIds(row -> ISD_ID.matcher(isdId.apply(row)).matches() ? null : NO_ISD_ID);
    }
    list.text(Field.NAME, index(table, "STATION NAME", "NAME"), "");
    list.text(Field.STATE, index(table, "STATE", "ST"), "");
    list.text(Field.COUNTRY, index(table, "CTRY", "ISO_CODE"), "");
    int latitude = index(table, "LAT", "LATITUDE");
    int longitude = index(table, "LON", "LONGITUDE");
    int elevation = index(table, "ELEV(M)", "ELEVATION");
    list.position(latitude, Column.decimal("latitude", 0, "deg"));
    list.position(longitude, Column.decimal("longitude", 0, "deg"));
    if (elevation >= 0) {
      list.position(elevation, Column.decimal("surface_altitude", 0, "m"));
    }
    list.omitPositionIf(row -> Positions.isUnknown(row, latitude, longitude));
    list.others(ghcn < 0 ? List.of(usaf, wban) : List.of(ghcn), Map.of(), Set.of());
    return list;
  }

  private static int index(Table table, String name, String otherwise) {
    return table.hasAll(name) ? table.indexOf(name) : table.indexOf(otherwise);
  }
}
