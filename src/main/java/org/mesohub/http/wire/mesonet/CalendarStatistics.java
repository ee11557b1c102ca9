package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * The present statistics service: by day or month.
 *
 * @param period {@code day} or {@code month}
 * @param last the first date of the last period, in a zone
 * @param local whether the periods are each station's own, and not those of UTC
 */
record CalendarStatistics(
    String period,
    long periods,
    Function<ZoneId, LocalDate> last,
    List<String> shown,
    boolean local)
    implements Product.OfStatistics {
  private static final List<String> ALL = List.of("min", "max", "mean", "count");
  private static final int RECENT_MAX = 3_660;

  static CalendarStatistics parse(Params params, long nowMicros) {
    Products.refuse(!params.has("vars"), "vars: name the variables, as in vars=air_temp");
    Products.refuse(
        (params.has("start") || params.has("end")) == params.has("recent"),
        "time: give either start and end as YYYYMMDD (YYYYMM for period=month), or recent in periods");
    String period = params.choice("period", "day", "month");
    List<String> named = params.list("statistic").stream().map(Choice::fold).distinct().toList();
    for (String name : named) {
      Products.refuse(
          !name.equals("all") && !ALL.contains(name),
          "statistic: '%s' is not one of min, max, mean, count, all".formatted(name));
    }
    List<String> shown = named.isEmpty() || named.contains("all") ? ALL : named;
    boolean local = MesonetRequest.isLocal(params);
    if (params.has("recent")) {
      return new CalendarStatistics(
          period,
          Products.count("recent", params.get("recent"), RECENT_MAX),
          zone -> {
            LocalDate today = Times.at(nowMicros, zone).toLocalDate();
            return period.equals("day") ? today : today.withDayOfMonth(1);
          },
          shown,
          local);
    }
    LocalDate start = date(params, "start", period);
    LocalDate end = date(params, "end", period);
    Products.refuse(end.isBefore(start), "end: it is before start; swap the two");
    return new CalendarStatistics(
        period, unit(period).between(start, end) + 1, zone -> end, shown, local);
  }

  private static LocalDate date(Params params, String name, String period) {
    boolean day = period.equals("day");
    try {
      return LocalDate.parse(
          params.get(name) + (day ? "" : "01"), DateTimeFormatter.BASIC_ISO_DATE);
    } catch (DateTimeException e) {
      throw new InvalidQueryException(
          "%s: '%s' is not %s, which period=%s needs"
              .formatted(name, params.get(name), day ? "YYYYMMDD" : "YYYYMM", period));
    }
  }

  private static ChronoUnit unit(String period) {
    return period.equals("day") ? ChronoUnit.DAYS : ChronoUnit.MONTHS;
  }

  private LocalDate first(ZoneId zone) {
    return last.apply(zone).minus(periods - 1, unit(period));
  }

  private LocalDate end(ZoneId zone) {
    return last.apply(zone).plus(1, unit(period));
  }

  /** Contains the range of every station. */
  @Override
  public TimeRange range() {
    ZoneId west = local ? ZoneOffset.MIN : ZoneOffset.UTC;
    ZoneId east = local ? ZoneOffset.MAX : ZoneOffset.UTC;
    return new TimeRange(Times.start(first(west), east), Times.start(end(east), west));
  }

  @Override
  public Stream<Span> spans(Site site, TimeRange times) {
    ZoneId zone = local ? Times.zone(site, site) : Times.UTC;
    return Span.calendar(first(zone), end(zone), period, local).within(times);
  }

  @Override
  public List<String> statistics() {
    return List.of("min", "max", "mean", "count", "first_time", "last_time");
  }

  @Override
  public @Nullable String members(
      MesonetRequest request, Site site, List<Figures> all, Map<Sensor, List<Figures>> sensors) {
    if (sensors.isEmpty()) {
      return null;
    }
    return JsonText.member(
        "STATISTICS",
        json -> {
          for (Map.Entry<Sensor, List<Figures>> sensor : sensors.entrySet()) {
            json.writeArrayFieldStart(sensor.getKey().series());
            for (Figures result : sensor.getValue()) {
              write(json, result);
            }
            json.writeEndArray();
          }
        });
  }

  private void write(JsonGenerator json, Figures result) throws IOException {
    json.writeStartObject();
    json.writeObjectFieldStart("time_period");
    json.writeStringField("type", period);
    json.writeStringField("value", result.row().period());
    json.writeStringField("timezone", Times.name(ZoneId.of(result.row().zone())));
    json.writeEndObject();
    for (String name : shown) {
      if (name.equals("count")) {
        json.writeNumberField(name, (long) result.get(name));
      } else {
        JsonValues.number(json, name, result.get(name));
      }
    }
    JsonValues.number(json, "coverage", result.row().coverage());
    json.writeEndObject();
  }

  @Override
  public String emptyMembers() {
    return "\"STATISTICS\":{}";
  }
}
