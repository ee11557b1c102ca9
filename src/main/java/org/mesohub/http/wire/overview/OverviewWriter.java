package org.mesohub.http.wire.overview;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.math.BigDecimal;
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
      out.append(JsonText.template(this::writeHead).getFirst() + "[");
    }
    for (int row = 0; row < page.size(); row++) {
      List<@Nullable Object> cells = page.get(row);
      out.append(written + row == 0 ? "\n" : ",\n");
      out.append(JsonText.object(json -> writeStation(json, cells)));
    }
    out.append(last ? "\n]}\n" : "");
  }

  private void writeHead(JsonGenerator json) throws IOException {
    member(json, "time", overview.timeMicros() / 1_000_000 * 1_000_000);
    json.writeNumberField("total", overview.total());
    json.writeObjectField("counts", overview.counts());
    json.writeObjectField("unchecked", overview.unchecked());
    member(json, "notices", overview.notices());
    member(json, "typed_notices", overview.typedNotices());
    if (!overview.cluster().isEmpty()) {
      member(json, "cluster", overview.cluster());
      member(json, "incomplete", overview.incomplete());
    }
    json.writeObjectFieldStart("units");
    for (Heading one : overview.headings()) {
      JsonText.optional(json, one.name(), one.unit());
    }
    json.writeEndObject();
    JsonText.gap(json, "stations");
  }

  private void writeStation(JsonGenerator json, List<@Nullable Object> cells) throws IOException {
    for (int at = 0; at < overview.headings().size(); at++) {
      member(json, overview.headings().get(at).name(), cells.get(at));
    }
    Object findings = cells.get(overview.indexOf("findings"));
    member(json, "events", OpenFindings.eventsOf(findings));
    List<Faults.OfSensor> faults = Faults.sensorsOf(findings);
    if (!faults.isEmpty()) {
      member(json, "faults", faults);
    }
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

  private void member(JsonGenerator json, String name, @Nullable Object cell) throws IOException {
    json.writeFieldName(name);
    value(json, cell);
  }

  /** A {@code Long} is a time. */
  private void value(JsonGenerator json, @Nullable Object cell) throws IOException {
    switch (cell) {
      case null -> json.writeNull();
      case Double number -> json.writeNumber(spelled(number));
      case Long time -> json.writeString(Timestamps.format(time));
      case Notice notice -> json.writeRawValue(noticeJson.apply(notice));
      case Event event -> writeEvent(json, event);
      case Faults.OfSensor fault -> {
        json.writeStartObject();
        member(json, "sensor", fault.sensor());
        member(json, "cause", fault.cause());
        json.writeBooleanField("is_flagged", fault.isFlagged());
        member(json, "finding", fault.phrase());
        json.writeEndObject();
      }
      case Edit edit when edit.change() instanceof Change.Flag flag -> {
        json.writeStartObject();
        member(json, "variable", flag.variable());
        member(json, "grade", flag.grade().name());
        json.writeNumberField("from_us", edit.period().fromMicros());
        json.writeNumberField("to_us", edit.period().toMicros());
        json.writeEndObject();
      }
      case List<?> list -> {
        json.writeStartArray();
        for (Object item : list) {
          value(json, item);
        }
        json.writeEndArray();
      }
      default -> json.writeString(cell.toString());
    }
  }

  private void writeEvent(JsonGenerator json, Event event) throws IOException {
    json.writeStartObject();
    member(json, "from", event.fromMicros());
    member(json, "to", event.toMicros());
    json.writeBooleanField("ongoing", event.ongoing());
    member(json, "check", event.cause().check());
    member(json, "variables", event.variables());
    member(json, "text", event.text());
    member(json, "dismissal", Reviews.dismissal(event).text());
    member(json, "checks", Reviews.dismissalOf(event).checks());
    member(json, "notice", event.notice());
    member(json, "sensor", Wording.label(event.cause().column()));
    member(
        json,
        "flags",
        event.findings().stream()
            .map(one -> one.flag(Grade.BAD))
            .filter(Objects::nonNull)
            .toList());
    json.writeEndObject();
  }
}
