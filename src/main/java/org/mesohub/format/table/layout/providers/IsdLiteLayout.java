package org.mesohub.format.table.layout.providers;

import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.source.noaa.Decoder;
import org.mesohub.format.source.noaa.IsdLiteColumns;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;
import org.mesohub.observation.notice.PutCode;

/**
 * ISD-Lite: twelve integers in fixed columns, without a heading or a station. A file whose spacing
 * was changed is recognized only under its original name.
 */
public final class IsdLiteLayout extends ArchiveLayout {
  private static final String TITLE = "ISD-Lite";
  private static final int ROWS_TESTED = 50;

  private static final Pattern NAME =
      Pattern.compile("(?i)([0-9A][0-9]{5})-([0-9]{5})(?:[-_. ].*)?");
  private static final Pattern FIXED_WIDTH =
      Pattern.compile("[0-9]{4}(?: [0-9]{2}){3}(?: [ 0-9-]{4}[0-9]){8}");

  public IsdLiteLayout() {
    super(TITLE);
  }

  @Override
  public @Nullable Table find(TableSample sample) {
    List<TableRow> rows = sample.rows().subList(0, Math.min(ROWS_TESTED, sample.rows().size()));
    boolean isNamed = NAME.matcher(ArchiveStations.fileName(sample.under(0))).matches();
    int first = 0;
    while (first < rows.size() && rows.get(first).isComment()) {
      first++;
    }
    long matching =
        rows.stream()
            .filter(row -> isNamed || FIXED_WIDTH.matcher(row.text()).matches())
            .filter(IsdLiteColumns::isRow)
            .count();
    return matching > 0 && 2 * matching >= rows.size() - first && rows.get(first).hasValues()
        ? sample.withoutHeading(first).withNames(IsdLiteColumns.NAMES)
        : null;
  }

  @Override
  public TableSection open(Table table) {
    int[] times = IntStream.range(0, IsdLiteColumns.TIME_PARTS).toArray();
    var known = TimeField.Known.zone(ZoneOffset.UTC).withFormat("yyyy MM dd HH");
    KeyField station =
        ArchiveStations.given(table)
            .or(() -> ArchiveStations.ofFileName(table, NAME))
            .orElseGet(() -> namedAfterFile(table));
    return new TablePlan("isd-lite", table, new TimeField(table, known, times))
        .rows(station, fields(table, times))
        .open();
  }

  private static KeyField namedAfterFile(Table table) {
    String id =
        ArchiveStations.fileName(table).replaceFirst("(?:\\.[A-Za-z][A-Za-z0-9]{1,2})+$", "");
    if (id.isBlank() || id.equals("-")) {
      throw ArchiveStations.noStation(TITLE, "has no station column and no file name");
    }
    table.warn(PutCode.STATION_NOT_IN_FILE_NAME.of(id));
    return KeyField.station(table.context(), id);
  }

  @Override
  Function<Integer, @Nullable Decoder> decoders(Table table) {
    return IsdLiteColumns::decoder;
  }
}
