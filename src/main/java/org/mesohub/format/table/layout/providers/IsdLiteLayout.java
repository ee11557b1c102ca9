package org.mesohub.format.table.layout.providers;

import java.time.ZoneOffset;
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

  private static final Pattern NAME =
      Pattern.compile("(?i)([0-9A][0-9]{5})-([0-9]{5})(?:[-_. ].*)?");
  private static final Pattern FIXED_WIDTH =
      Pattern.compile("[0-9]{4}(?: [0-9]{2}){3}(?: [ 0-9-]{4}[0-9]){8}");

  public IsdLiteLayout() {
    super(TITLE);
  }

  @Override
  public @Nullable Table find(TableSample sample) {
    boolean isNamed = NAME.matcher(ArchiveStations.fileName(sample.under(0))).matches();
    Table table =
        headless(
            sample,
            IsdLiteColumns.NAMES,
            TableRow::isComment,
            row ->
                (isNamed || FIXED_WIDTH.matcher(row.text()).matches())
                    && IsdLiteColumns.isRow(row));
    return table != null && sample.rows().get(table.firstRow()).hasValues() ? table : null;
  }

  @Override
  public TableSection open(Table table) {
    int[] times = IntStream.range(0, IsdLiteColumns.TIME_PARTS).toArray();
    var known = TimeField.Known.zone(ZoneOffset.UTC).withFormat("yyyy MM dd HH");
    String id = ArchiveStations.ofFile(table, NAME).orElseGet(() -> namedAfterFile(table));
    return new TablePlan("isd-lite", table, new TimeField(table, known, times))
        .rows(KeyField.station(table.context(), id), fields(table, times))
        .open();
  }

  private static String namedAfterFile(Table table) {
    String id =
        ArchiveStations.fileName(table).replaceFirst("(?:\\.[A-Za-z][A-Za-z0-9]{1,2})+$", "");
    if (id.isBlank() || id.equals("-")) {
      throw ArchiveStations.noStation(TITLE, "has no station column and no file name");
    }
    table.warn(PutCode.STATION_NOT_IN_FILE_NAME.of(id));
    return id;
  }

  @Override
  Function<Integer, @Nullable Decoder> decoders(Table table) {
    return IsdLiteColumns::decoder;
  }
}
