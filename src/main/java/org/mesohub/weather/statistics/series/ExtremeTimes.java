package org.mesohub.weather.statistics.series;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.LoggedStatistic;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.Channels;
import org.mesohub.weather.statistics.time.Micros;
import org.mesohub.weather.statistics.time.Periods;

/** The times at which a logger says that its extremes occurred. */
final class ExtremeTimes {
  static final long NONE = Long.MIN_VALUE;

  /** By source, the position of its times in the header; -1 for none. */
  private final int[] positions;

  private final List<Column> sources;
  private List<ColumnVector> vectors = List.of();

  ExtremeTimes(List<Column> header, List<Column> sources) {
    this.sources = sources;
    this.positions = new int[sources.size()];
    Arrays.fill(positions, -1);
    for (int position = 0; position < header.size(); position++) {
      Column extreme = LoggedStatistic.timedBy(header.get(position));
      for (int source = 0; extreme != null && source < positions.length; source++) {
        positions[source] =
            Channels.isOf(sources.get(source), extreme) ? position : positions[source];
      }
    }
  }

  void read(ObservationBatch batch) {
    vectors = batch.columns();
  }

  boolean has(int source) {
    return positions[source] >= 0;
  }

  /** {@link #NONE} unless the row has a time within the interval that ends at its own. */
  long of(int source, int row, long end, Periods periods) {
    if (!has(source) || !vectors.get(positions[source]).isPresent(row)) {
      return NONE;
    }
    var cells = (ColumnVector.Texts) vectors.get(positions[source]);
    long clock;
    try {
      String text = cells.dictionary()[cells.codes()[row]].replace(' ', 'T');
      clock = Micros.of(LocalDateTime.parse(text), ZoneOffset.UTC);
    } catch (DateTimeParseException | ArithmeticException noTime) {
      return NONE;
    }
    long interval = sources.get(source).intervalSeconds() * Micros.SECOND;
    return offsets(end, interval, periods.stationZone())
        .map(offset -> clock - offset)
        .filter(time -> time >= end - interval && time <= end)
        .findFirst()
        .orElse(NONE);
  }

  /**
   * The offsets that the logger's clock may have, the likeliest first. A daily table is usually
   * written at its midnight, and loggers usually keep standard time.
   */
  private static LongStream offsets(long end, long interval, @Nullable ZoneId zone) {
    long midnight = -Math.floorMod(end, Micros.DAY);
    LongStream ofMidnight =
        interval == Micros.DAY
            ? LongStream.of(midnight, midnight + Micros.DAY)
            : LongStream.empty();
    if (zone == null) {
      return ofMidnight;
    }
    Instant instant = Micros.local(end, zone).toInstant();
    long standard = zone.getRules().getStandardOffset(instant).getTotalSeconds() * Micros.SECOND;
    long actual = zone.getRules().getOffset(instant).getTotalSeconds() * Micros.SECOND;
    return LongStream.concat(
        ofMidnight.filter(offset -> Math.abs(offset - standard) <= Micros.HOUR),
        LongStream.of(standard, actual));
  }
}
