package org.mesohub.http.wire.overview;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.statistics.StatisticsFormats;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.OutputFormat.Trait;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.observation.Column;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Edit;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Reviews;
import org.mesohub.weather.overview.Faults;
import org.mesohub.weather.overview.OpenFindings;
import org.mesohub.weather.overview.Overview;
import org.mesohub.weather.overview.Overview.Heading;
import org.mesohub.weather.overview.Overview.Kind;

/**
 * Writes an overview, a page at a time. JSON is an object with the counts and an object for each
 * station; the other formats are those of statistics, with units in the headings.
 */
public final class OverviewWriter {
  private static final int PAGE_ROWS = 1_000;

  private final Overview overview;
  private final Function<Notice, String> noticeJson;

  /** Whether numbers are written as text, so that an unknown one is empty and not NaN. */
  private final boolean spellsNumbers;

  /** Null for JSON. */
  private final @Nullable TableWriter table;

  private int written;

  /** Throws {@link InvalidQueryException} for an unknown format. */
  public OverviewWriter(
      Overview overview, String format, FormulaGuard guard, Function<Notice, String> noticeJson) {
    this.overview = overview;
    this.noticeJson = noticeJson;
    this.spellsNumbers = OutputFormat.parse(format).has(Trait.UNTYPED);
    List<TableColumn> columns =
        overview.headings().stream().map(one -> column(one, spellsNumbers)).toList();
    this.table = format.equals("json") ? null : StatisticsFormats.writer(format, columns, guard);
  }

  /** Throws {@link InvalidQueryException} for an unknown format. */
  public static String mediaType(String format) {
    var any = new Heading("station", Kind.TEXT, "");
    return StatisticsFormats.writer(format, List.of(column(any, false)), FormulaGuard.ON)
        .mediaType();
  }

  private static TableColumn column(Heading heading, boolean spellsNumbers) {
    String name = heading.name() + (heading.unit().isEmpty() ? "" : "[" + heading.unit() + "]");
    ValueKind kind =
        heading.kind() == Kind.NUMBER && !spellsNumbers ? ValueKind.DECIMAL : ValueKind.TEXT;
    return heading.kind() == Kind.TIME
        ? new TableColumn(name, TableColumn.Source.TIME, null, "UTC")
        : new TableColumn(name, TableColumn.Source.VALUE, new Column(name, "", 0, 0, "", kind), "");
  }

  /** Appends the next part, and returns whether more follow. */
  public boolean write(ByteBuilder out) {
    int total = overview.rows().size();
    int end = Math.min(total, written + PAGE_ROWS);
    List<List<@Nullable Object>> page = List.copyOf(overview.rows().subList(written, end));
    if (table == null) {
      writeJson(page, end == total, out);
    } else {
      if (written == 0) {
        table.head(out);
      }
      if (!page.isEmpty()) {
        table.rows(rows(page), out);
      }
      if (end == total) {
        table.tail(out, notice("mesohub_notice"));
      }
    }
    written = end;
    return end < total;
  }

  /** The notices as one entry; empty without any. */
  public Map<String, String> notice(String key) {
    return overview.notices().isEmpty()
        ? Map.of()
        : Map.of(key, String.join("; ", overview.notices()));
  }

  private Rows rows(List<List<@Nullable Object>> page) {
    return new Rows(
        page.size(),
        IntStream.range(0, overview.headings().size()).mapToObj(at -> cells(page, at)).toList());
  }

  private Cells cells(List<List<@Nullable Object>> page, int at) {
    return switch (overview.headings().get(at).kind()) {
      case NUMBER ->
          spellsNumbers
              ? Cells.texts(
                  page.size(),
                  row -> page.get(row).get(at) instanceof Double one ? spelled(one) : "")
              : Cells.numbers(
                  page.size(),
                  row -> page.get(row).get(at) instanceof Double one ? one : Double.NaN);
      case TIME ->
          new Cells.Times(
              page.stream()
                  .mapToLong(row -> row.get(at) instanceof Long time ? time : Cells.Times.MISSING)
                  .toArray());
      case TEXT -> Cells.texts(page.size(), row -> Objects.toString(page.get(row).get(at), ""));
      case PHRASES -> Cells.texts(page.size(), row -> findings(overview, page.get(row)));
    };
  }

  /**
   * The findings of a row as one text, in which a missing check does not look like a passed one.
   */
  public static String findings(Overview overview, List<@Nullable Object> row) {
    int at = overview.indexOf("findings");
    if (row.get(at) instanceof List<?> phrases) {
      return phrases.stream().map(String::valueOf).collect(Collectors.joining("; "));
    }
    return row.get(overview.indexOf("time")) == null ? "" : "unchecked";
  }

  private void writeJson(List<List<@Nullable Object>> page, boolean last, ByteBuilder out) {
    if (written == 0) {
      out.append(jsonHead());
    }
    List<byte[]> keys =
        overview.headings().stream()
            .map(one -> (JsonText.quote(one.name()) + ":").getBytes(StandardCharsets.UTF_8))
            .toList();
    for (int row = 0; row < page.size(); row++) {
      out.append(written + row == 0 ? "\n" : ",\n");
      for (int at = 0; at < keys.size(); at++) {
        out.append(at == 0 ? '{' : ',');
        out.append(keys.get(at));
        out.append(json(page.get(row).get(at)));
      }
      Object findings = page.get(row).get(overview.indexOf("findings"));
      out.append(",\"events\":" + json(OpenFindings.eventsOf(findings)));
      List<Faults.OfSensor> faults = Faults.sensorsOf(findings);
      out.append(faults.isEmpty() ? "}" : ",\"faults\":" + json(faults) + "}");
    }
    out.append(last ? "\n]}\n" : "");
  }

  private String jsonHead() {
    return "{\"time\":%s,\"total\":%s,\"counts\":{%s},\"unchecked\":%s,\"notices\":%s,\"typed_notices\":%s%s,\n\"units\":{%s},\n\"stations\":["
        .formatted(
            json(overview.timeMicros() / 1_000_000 * 1_000_000),
            overview.total(),
            overview.counts().entrySet().stream()
                .map(count -> "\"" + count.getKey() + "\":" + count.getValue())
                .collect(Collectors.joining(",")),
            overview.unchecked(),
            json(overview.notices()),
            json(overview.typedNotices()),
            overview.cluster().isEmpty()
                ? ""
                : ",\"cluster\":%s,\"incomplete\":%s"
                    .formatted(json(overview.cluster()), json(overview.incomplete())),
            overview.headings().stream()
                .filter(one -> !one.unit().isEmpty())
                .map(one -> json(one.name()) + ":" + json(one.unit()))
                .collect(Collectors.joining(",")));
  }

  private static String spelled(double number) {
    if (number == (long) number) {
      return Long.toString((long) number);
    }
    // Most values have few decimals, and then need no search for the shortest digits.
    for (int scale = 1, power = 10; scale <= 4 && Math.abs(number) < 1e9; scale++, power *= 10) {
      long unscaled = Math.round(number * power);
      if ((double) unscaled / power == number) {
        return BigDecimal.valueOf(unscaled, scale).toString();
      }
    }
    String text = Double.toString(number);
    return text.contains("E") ? new BigDecimal(text).stripTrailingZeros().toPlainString() : text;
  }

  private String json(@Nullable Object cell) {
    if (cell instanceof Notice notice) {
      return noticeJson.apply(notice);
    }
    if (cell instanceof Double number) {
      return spelled(number);
    }
    if (cell instanceof Long time) {
      return '"' + Timestamps.format(time) + '"';
    }
    if (cell instanceof Faults.OfSensor fault) {
      return "{\"sensor\":%s,\"cause\":%s,\"is_flagged\":%s,\"finding\":%s}"
          .formatted(
              json(fault.sensor()), json(fault.cause()), fault.isFlagged(), json(fault.phrase()));
    }
    if (cell instanceof Event event) {
      return "{\"from\":%s,\"to\":%s,\"ongoing\":%s,\"check\":%s,\"variables\":%s,\"text\":%s,\"dismissal\":%s,\"checks\":%s,\"notice\":%s,\"sensor\":%s,\"flags\":%s}"
          .formatted(
              json(event.fromMicros()),
              json(event.toMicros()),
              event.ongoing(),
              json(event.cause().check()),
              json(event.variables()),
              json(event.text()),
              json(Reviews.dismissal(event).text()),
              json(Reviews.dismissalOf(event).checks()),
              json(event.notice()),
              json(Wording.label(event.cause().column())),
              json(
                  event.findings().stream()
                      .map(one -> one.flag(Grade.BAD))
                      .filter(Objects::nonNull)
                      .toList()));
    }
    if (cell instanceof Edit edit && edit.change() instanceof Change.Flag flag) {
      return "{\"variable\":%s,\"grade\":%s,\"from_us\":%s,\"to_us\":%s}"
          .formatted(
              json(flag.variable()),
              json(flag.grade().name()),
              edit.period().fromMicros(),
              edit.period().toMicros());
    }
    if (cell instanceof List<?> list) {
      return list.stream().map(this::json).collect(Collectors.joining(",", "[", "]"));
    }
    return cell == null ? "null" : JsonText.quote(cell.toString());
  }
}
