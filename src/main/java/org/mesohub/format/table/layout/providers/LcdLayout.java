package org.mesohub.format.table.layout.providers;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.source.noaa.Decoder;
import org.mesohub.format.source.noaa.LcdColumns;
import org.mesohub.format.source.noaa.LcdVersion;
import org.mesohub.format.source.noaa.ReportKind;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;
import org.mesohub.observation.Column;
import org.mesohub.observation.notice.PutCode;

/**
 * NOAA's Local Climatological Data, with any of its columns. Times are local standard time. Version
 * 1 has the summary of a day at 23:59, and version 2 at that day's 00:00; both are stored at 23:59.
 */
public final class LcdLayout extends ArchiveLayout {
  private static final String TITLE = "LCD";

  private static final Pattern MONTHLY_OR_STATION =
      Pattern.compile(
          "(?i)(Monthly|ShortDuration|Backup|Normals).*|.*SeasonToDate|REPORT_TYPE|REPORTTPYE|HOURLY.*TempC|[CH]DSD|CLDD|HTDD|AWND|DSNW|DYHF|DYTS");

  public LcdLayout() {
    super(TITLE);
  }

  @Override
  public @Nullable Table find(TableSample sample) {
    return sample.find(
        table -> table.hasAll("DATE") && table.names().stream().anyMatch(LcdColumns::isKnown));
  }

  @Override
  public TableSection open(Table table) {
    LcdVersion version = LcdVersion.of(table);
    if (version == LcdVersion.UNKNOWN && !table.rows().isEmpty()) {
      throw new FormatException(PutCode.LCD_VERSION_UNKNOWN.of());
    }
    int station = table.indexOf("STATION");
    int date = table.indexOf("DATE");
    int type = ReportKind.index(table);
    TimeField time =
        new TimeField(table, TimeField.Known.NOTHING, date)
            .inStandardTime()
            .atEndOfDay(isDailySummary(table));
    if (time.needsZone()) {
      throw Question.of(ReadOption.ZONE, "LCD times are the station's local standard time")
          .refusal("nothing was stored: pass its zone, as --zone America/Chicago or --zone -06:00");
    }
    table.note(
        "LCD %s, with %s units"
            .formatted(version.description(), version == LcdVersion.METRIC ? "metric" : "English"));
    List<FieldReader> fields = new ArrayList<>(List.of(version.guard(table)));
    fields.addAll(fields(table, station, date));
    return new TablePlan("lcd", table, time)
        .joinReports()
        .only(row -> ReportKind.of(row, type) != ReportKind.MONTH)
        .rows(ArchiveStations.ofColumn(table, station, IsdLayout.ID_DIGITS, TITLE), fields)
        .open();
  }

  /** By its values, because a selection of columns may lack the report type. */
  private static Predicate<TableRow> isDailySummary(Table table) {
    List<Integer> daily = indexes(table, "Daily");
    List<Integer> hourly = indexes(table, "Hourly");
    return row -> hasCell(row, daily) && !hasCell(row, hourly);
  }

  private static List<Integer> indexes(Table table, String prefix) {
    return IntStream.range(0, table.width())
        .filter(i -> table.name(i).regionMatches(true, 0, prefix, 0, prefix.length()))
        .boxed()
        .toList();
  }

  private static boolean hasCell(TableRow row, List<Integer> indexes) {
    for (int index : indexes) {
      if (!row.fields().isEmpty(index)) {
        return true;
      }
    }
    return false;
  }

  /** A mapping's times are read as any table's, so their pitfalls are refused or reported here. */
  @Override
  public @Nullable FieldReader mappedField(Table table, int index, Column mapped) {
    ZoneId zone = table.context().settings().zone();
    if (zone != null && !zone.getRules().isFixedOffset()) {
      var now = Instant.EPOCH.plusMillis(table.context().options().hints().arrivalMicros() / 1_000);
      throw new FormatException(
          "LCD times are local standard time all year, but the zone %s changes its offset; nothing was stored: give the zone as %s, or put the file without a mapping"
              .formatted(zone, zone.getRules().getStandardOffset(now)));
    }
    if (indexes(table, "Daily").contains(index) && LcdVersion.of(table) == LcdVersion.METRIC) {
      table.warn(
          "LCD version 2 has a day's summary at the start of that day, where the mapping stores it; without a mapping it is stored at 23:59");
    }
    return super.mappedField(table, index, mapped);
  }

  @Override
  Function<Integer, @Nullable Decoder> decoders(Table table) {
    LcdVersion version = LcdVersion.of(table);
    return index -> LcdColumns.decoder(table, index, version);
  }

  @Override
  int[] reportKey(Table table) {
    return new int[] {table.indexOf("STATION"), table.indexOf("DATE")};
  }

  @Override
  boolean isAuxiliary(String name) {
    return MONTHLY_OR_STATION.matcher(name).matches();
  }
}
