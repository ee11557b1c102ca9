package org.mesohub.node.delivery;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.http.wire.report.ReportHtml;
import org.mesohub.http.wire.report.ReportXlsx;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.Delivery;
import org.mesohub.weather.report.Report;
import org.mesohub.weather.report.ReportJson;
import org.mesohub.weather.report.ReportRequest;

/**
 * The climate report of each station for each month or year. One is due a day after its period has
 * ended in UTC, when it has ended in every zone and the last rows have arrived.
 */
record ReportFeed(DeliveryParts parts, Delivery delivery, boolean ofYears, OutputFormat format)
    implements Feed {
  /** By so much a local midnight may precede that of UTC. */
  private static final long OFFSET_MAX = TimeUnit.HOURS.toMicros(14);

  private static final Map<OutputFormat, Function<Report, byte[]>> WRITERS =
      new TreeMap<>(
          Map.of(
              OutputFormat.html,
              ReportHtml::of,
              OutputFormat.xlsx,
              ReportXlsx::of,
              OutputFormat.json,
              ReportJson::of));

  static ReportFeed of(DeliveryParts parts, Delivery delivery) {
    if (!delivery.getEvery().matches("month|year")) {
      throw ApiException.invalid("--every: a report is sent every month or year");
    }
    if (delivery.getVariablesCount()
                + delivery.getColumnsCount()
                + delivery.getSelection().getWhereCount()
            > 0
        || delivery.getDerive()
        || delivery.getSelection().hasBbox()
        || !delivery.getStationIds().isEmpty()) {
      throw ApiException.invalid(
          "--report takes only stations, --from, --units, --zone and --format; remove the other options");
    }
    OutputFormat format =
        FileFormats.choose(delivery.getFormat(), OutputFormat.html, List.copyOf(WRITERS.keySet()));
    var feed = new ReportFeed(parts, delivery, delivery.getEvery().equals("year"), format);
    feed.request(new StationKey("any", "any"), feed.open()).validate();
    return feed;
  }

  @Override
  public long slot(long micros) {
    return Day.epochDayOf(micros);
  }

  @Override
  public Position start(OptionalLong from) {
    return Position.after(
        0, name(from.isPresent() ? periodOf(from.getAsLong() + OFFSET_MAX) : open()));
  }

  /** The first period that is not due yet. */
  private LocalDate open() {
    return periodOf(parts.now() - Day.MICROS);
  }

  /** By its first day. */
  private LocalDate periodOf(long micros) {
    LocalDate date = LocalDate.ofEpochDay(Day.epochDayOf(micros));
    return ofYears ? date.withDayOfYear(1) : date.withDayOfMonth(1);
  }

  private LocalDate plus(LocalDate period, int count) {
    return period.plus(count, ofYears ? ChronoUnit.YEARS : ChronoUnit.MONTHS);
  }

  private String name(LocalDate period) {
    return period.toString().substring(0, ofYears ? "2024".length() : "2024-05".length());
  }

  @Override
  public Piece next(OutsideReader reader, Position position, int rowsMax, int daysMax) {
    Position at = position;
    LocalDate period = LocalDate.parse(position.nextReport() + (ofYears ? "-01-01" : "-01"));
    while (period.isBefore(open())) {
      for (StationInfo station : reader.stations()) {
        if (at.sentUntil(station.key()) == Long.MIN_VALUE && mayHaveRows(station, period)) {
          Map<StationKey, Long> sent = at.sentUntil();
          sent.put(station.key(), Long.MAX_VALUE);
          LocalDate due = period;
          var after = new Position(at.cursor(), name(due), new Position.Begun(sent, null));
          return new Piece(1, after, true, name -> write(reader, name, station.key(), due));
        }
      }
      period = plus(period, 1);
      at = new Position(at.cursor(), name(period), null);
    }
    return Piece.none(at);
  }

  private boolean mayHaveRows(StationInfo station, LocalDate period) {
    return station.rows() > 0
        && Day.epochDayOf(station.firstMicros()) <= plus(period, 1).toEpochDay()
        && Day.epochDayOf(station.lastMicros()) >= period.toEpochDay() - 1;
  }

  @Override
  public @Nullable Parcel sample(OutsideReader reader, String name, Consumer<Notice> warnings) {
    LocalDate lastDue = plus(open(), -1);
    return reader.stations().stream()
        .filter(station -> station.rows() > 0)
        .max(Comparator.comparingLong(StationInfo::lastMicros))
        .map(station -> {
          LocalDate period =
              mayHaveRows(station, lastDue)
                  ? lastDue
                  : periodOf(Math.max(station.firstMicros(), station.lastMicros() - Day.MICROS));
          return write(reader, name, station.key(), period);
        })
        .orElse(null);
  }

  private @Nullable Parcel write(
      OutsideReader reader, String name, StationKey station, LocalDate period) {
    byte[] content =
        reader.report(request(station, period), Objects.requireNonNull(WRITERS.get(format)));
    if (content == null) {
      return null;
    }
    String subject = station.station().replaceAll("[^A-Za-z0-9-]", "-") + "_" + name(period);
    return FileFormats.parcel(
        name + "_" + subject, format, content, "the report of " + station + " for " + name(period));
  }

  private ReportRequest request(StationKey station, LocalDate period) {
    return new ReportRequest(
        station.network() + "/" + station.station(),
        ofYears ? "" : name(period),
        ofYears ? name(period) : "",
        delivery.getUnits(),
        delivery.getZone(),
        "",
        "",
        "",
        0,
        parts.now());
  }
}
