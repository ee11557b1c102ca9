package org.mesohub.http.wire.mesonet;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.AmountNotices;

/**
 * The present statistics service: by local day or month.
 *
 * @param period {@code day} or {@code month}
 * @param last the first date of the last period, in a zone
 * @param nowMicros rounded down to a minute
 */
record CalendarStatistics(
    String period,
    long periods,
    Function<ZoneId, LocalDate> last,
    List<String> statistics,
    long nowMicros)
    implements Product.Summary {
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
    List<String> statistics = named.isEmpty() || named.contains("all") ? ALL : named;
    long minute = nowMicros - Math.floorMod(nowMicros, Times.MINUTE);
    if (params.has("recent")) {
      return new CalendarStatistics(
          period,
          Products.count("recent", params.get("recent"), RECENT_MAX),
          zone -> {
            LocalDate today = Times.at(nowMicros, zone).toLocalDate();
            return period.equals("day") ? today : today.withDayOfMonth(1);
          },
          statistics,
          minute);
    }
    LocalDate start = date(params, "start", period);
    LocalDate end = date(params, "end", period);
    Products.refuse(end.isBefore(start), "end: it is before start; swap the two");
    return new CalendarStatistics(
        period, unit(period).between(start, end) + 1, zone -> end, statistics, minute);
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

  private TimeRange in(ZoneId zone) {
    LocalDate end = last.apply(zone).plus(1, unit(period));
    return new TimeRange(
        Times.start(end.minus(periods, unit(period)), zone), Times.start(end, zone));
  }

  /** Changes with the clock until all periods are over, as their coverage does. */
  String clockKey() {
    return nowMicros < range().toMicros() ? Long.toString(nowMicros) : "";
  }

  /** Contains the range of every zone. */
  @Override
  public TimeRange range() {
    LocalDate first = last.apply(ZoneOffset.MIN).minus(periods - 1, unit(period));
    LocalDate end = last.apply(ZoneOffset.MAX).plus(1, unit(period));
    return new TimeRange(Times.start(first, ZoneOffset.MAX), Times.start(end, ZoneOffset.MIN));
  }

  /** A value over a day belongs to the period that has its middle. */
  @Override
  public long marginMicros() {
    return Times.DAY / 2;
  }

  @Override
  public Inputs.Kind inputs() {
    return Inputs.Kind.SPEEDS;
  }

  @Override
  public StationColumns observations(
      MesonetRequest request, Site site, StationColumns series, AmountNotices notices) {
    return series.retainTimes(in(Times.zone(site, this::in)));
  }

  @Override
  public @Nullable String members(
      MesonetRequest request, Site site, StationColumns series, SeriesStatistics engine) {
    ZoneId zone = Times.zone(site, this::in);
    var json = new JsonMembers();
    for (int i = 0; i < series.sensors.size(); i++) {
      var options = SeriesStatistics.options(in(zone), period, zone, statistics);
      var results = engine.of(site, series, i, request.checks(), options, nowMicros);
      if (!results.isEmpty()) {
        json.json(
            series.sensors.get(i).series(), JsonMembers.array(results.stream().map(this::json)));
      }
    }
    return json.isEmpty() ? null : "\"STATISTICS\":" + json;
  }

  private JsonMembers json(SeriesStatistics.Period result) {
    var time = new JsonMembers();
    time.text("type", period);
    time.text("value", result.row().period());
    time.text("timezone", result.row().zone());
    var json = new JsonMembers();
    json.json("time_period", time);
    for (String name : statistics) {
      double value = result.get(name);
      json.json(
          name, name.equals("count") ? Long.toString((long) value) : JsonMembers.number(value));
    }
    json.number("coverage", result.row().coverage());
    return json;
  }

  @Override
  public String emptyMembers() {
    return "\"STATISTICS\":{}";
  }
}
