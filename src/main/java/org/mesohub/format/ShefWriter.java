package org.mesohub.format;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Verdict;

/**
 * Writes a SHEF message for each row. A station's rows must come in order of time.
 *
 * <p>Every message is a revision, {@code .AR}: a recipient stores a new value from it as from any
 * other, but may ignore a correction without it. A missing cell is written, which withdraws a value
 * that was sent before; an absent cell is not.
 */
public final class ShefWriter implements BatchWriter {
  private static final int LINE_CHARS_MAX = 80;
  private static final Pattern ID = Pattern.compile("\\w{3,8}");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd' Z DH'HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Column ADJUSTED = Column.text("adjusted");

  /** Not observations, so that leaving them out is no loss. */
  private static final Set<String> UNREPORTED =
      Set.of(ADJUSTED.variable(), "latitude", "longitude", "surface_altitude");

  /** In the order of the table; then the usual height, and the shortest interval. */
  private static final Comparator<Feed> PREFERENCE =
      Comparator.<Feed>comparingInt(
              feed -> ShefParameter.ELEMENTS.indexOf(feed.parameter.element()))
          .thenComparingInt(feed -> feed.parameter.depth())
          .thenComparing(feed -> feed.cells.column().level())
          .thenComparingInt(feed -> feed.cells.column().intervalSeconds())
          .thenComparing(feed -> feed.cells.column());

  /** Stored cells that have a code, with their source's flags. */
  private record Feed(
      ColumnVector cells, ShefParameter parameter, ColumnVector.@Nullable Texts flags) {}

  private final Map<String, StationKey> stations = new HashMap<>();
  private final SortedSet<Column> omitted = new TreeSet<>();
  private String lastHeader = "";
  private long lastMicros;

  @Override
  public void head(ByteBuilder out) {}

  @Override
  public void rows(ObservationBatch batch, int from, int to, ByteBuilder out) {
    var feeds = new ArrayList<Feed>();
    for (ColumnVector cells : batch.columns()) {
      Column column = cells.column();
      ShefParameter parameter = ShefParameter.of(column);
      if (parameter != null) {
        feeds.add(new Feed(cells, parameter, texts(batch, VariableDictionary.flags(column))));
      } else if (!UNREPORTED.contains(column.variable())
          && CellState.anyPresent(cells.states(), from, to)) {
        omitted.add(column);
      }
    }
    feeds.sort(PREFERENCE);
    ColumnVector.Texts adjusted = texts(batch, ADJUSTED);
    for (int row = from; row < to; row++) {
      List<String> marks = List.of(text(adjusted, row).split(" ", -1));
      var values = new ArrayList<String>();
      for (Feed feed : chosen(feeds, row)) {
        boolean isEstimate =
            marks.contains(VariableDictionary.label(feed.cells.column()) + ":estimated")
                || Verdict.isEstimate(text(feed.flags, row));
        values.add(feed.parameter.code() + " " + feed.parameter.text(feed.cells, row, isEstimate));
      }
      if (!values.isEmpty()) {
        message(header(batch.stationAt(row), batch.timeMicros()[row]), values, out);
      }
    }
  }

  private static ColumnVector.@Nullable Texts texts(ObservationBatch batch, Column column) {
    int index = batch.indexOf(column).orElse(-1);
    return index < 0 ? null : (ColumnVector.Texts) batch.columns().get(index);
  }

  private static String text(ColumnVector.@Nullable Texts cells, int row) {
    return cells == null || !cells.isPresent(row) ? "" : cells.dictionary()[cells.codes()[row]];
  }

  /** One feed for each code and depth that the row says something about. */
  private Iterable<Feed> chosen(List<Feed> feeds, int row) {
    Map<String, Feed> chosen = new LinkedHashMap<>();
    for (Feed feed : feeds) {
      if (feed.cells.states()[row] == CellState.ABSENT) {
        continue;
      }
      String key = feed.parameter.code() + feed.parameter.depth();
      Feed first = chosen.putIfAbsent(key, feed);
      if (first != null && givesWay(first.cells, feed.cells.column(), row)) {
        chosen.put(key, feed);
      } else if (first != null && feed.cells.isPresent(row)) {
        omitted.add(feed.cells.column());
      }
    }
    return chosen.values();
  }

  /** A missing cell gives way to another unit, and to another interval as under a plain name. */
  private static boolean givesWay(ColumnVector first, Column later, int row) {
    Column column = first.column();
    return !first.isPresent(row)
        && column.level().equals(later.level())
        && (column.intervalSeconds() == later.intervalSeconds()
            || !PlainNames.excludesLater(column, CellState.MISSING));
  }

  private String header(StationKey station, long micros) {
    if (!ID.matcher(station.station()).matches()) {
      throw new FormatException(
          ("the id of station %s is not 3 to 8 letters, digits or underscores, as SHEF requires;"
                  + " select other stations")
              .formatted(station));
    }
    String id = station.station().toUpperCase(Locale.ROOT);
    StationKey other = stations.putIfAbsent(id, station);
    if (other != null && !other.equals(station)) {
      throw new FormatException(
          "stations %s and %s would both be %s in SHEF; select one of them"
              .formatted(other, station, id));
    }
    long second = Math.floorDiv(micros, 1_000_000);
    String time = TIME.format(Instant.ofEpochSecond(second));
    String header =
        ".AR " + id + " " + time.substring(0, time.length() - (second % 60 == 0 ? 2 : 0));
    if (header.equals(lastHeader) && micros != lastMicros) {
      throw new FormatException(
          "station %s has several rows in the second of %s, and SHEF has no fractions of seconds"
              .formatted(station, Timestamps.format(micros)));
    }
    lastHeader = header;
    lastMicros = micros;
    return header;
  }

  /** A new message follows the ninth continuation line, so that their numbers have one digit. */
  private static void message(String header, List<String> values, ByteBuilder out) {
    String line = header;
    int number = 0;
    for (String value : values) {
      if (line.length() + 1 + value.length() <= LINE_CHARS_MAX) {
        line += "/" + value;
      } else {
        out.append(line + "\n");
        number = (number + 1) % 10;
        line = (number == 0 ? header + "/" : ".A" + number + " ") + value;
      }
    }
    out.append(line + "\n");
  }

  @Override
  public void tail(ByteBuilder out) {}

  /** What was left out so far, as lines for the user. */
  public List<String> notes() {
    return omitted.isEmpty()
        ? List.of()
        : List.of(
            omitted.stream()
                .map(VariableDictionary::label)
                .collect(Collectors.joining(", ", "SHEF cannot hold these values: ", "")));
  }
}
