package org.mesohub.format;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.StoredValues;

/** What a reader knows about the answers to its {@link Question}s. */
public record Answers(
    Mode mode,
    Lines given,
    BiPredicate<StationSelector, Column> stored,
    StoredValues values,
    Function<String, ColumnWriters> writers,
    SensorRecords records) {
  public static final Answers NONE =
      new Answers(
          Mode.DEFAULT,
          (origin, network, headings) -> "",
          (station, column) -> false,
          StoredValues.NONE,
          network -> new ColumnWriters(),
          SensorRecords.NONE);

  /** Those that have {@link Lines}, in rising precedence. */
  public static final List<ColumnOrigin> ORIGINS =
      List.of(ColumnOrigin.REMEMBERED, ColumnOrigin.ACCEPTED, ColumnOrigin.ANSWER);

  private static final int QUESTIONS_MIN = 10;
  private static final int NAMED_HEADINGS_MAX = 50_000;

  /** Stands for every column in {@link #isStored}. */
  public static final Column ANY_COLUMN = Column.text("");

  /** Lines of a {@code columns : detected} mapping, without that line; may be empty. */
  public interface Lines {
    String of(ColumnOrigin origin, String network, List<String> headings);
  }

  /** What happens to a column whose meaning is only likely. */
  public enum Mode {
    /** It keeps its own name, and the question goes to {@link RowSink#proposed}. */
    DEFAULT,
    /** As by default, but no check refuses the input, because it cannot be sent again. */
    MESSAGE,
    /** The input is refused with the questions. */
    ASK,
    /** The input is read on trial, and then again with the proposals as answers. */
    ACCEPT
  }

  /** The lines of all origins. A reader asks for them before it asks anything about a table. */
  public String lines(String network, List<String> headings) {
    return ORIGINS.stream()
        .map(origin -> given.of(origin, network, headings))
        .filter(lines -> !lines.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  /**
   * Whether the network already has values in the column. A reader thereby continues a series that
   * runs under an earlier name. No migration can write sensor records in its place:
   *
   * <ul>
   *   <li>A record names a heading, and values of 0.5.0 and earlier have none.
   *   <li>An own name does not show its sender, so a record for weewx's {@code co2[]} would also
   *       bind any other field {@code co2}.
   *   <li>A field's record takes the interval of the reading that it replaces, and would move
   *       weewx's {@code highOutTemp[degF]} to a new column.
   * </ul>
   */
  public boolean isStored(String network, Column column) {
    return isStored(network, "", column);
  }

  /** Whether the station, or if that is empty any of the network, has values in the column. */
  public boolean isStored(String network, String station, Column column) {
    return stored.test(new StationSelector(asStored(network), asStored(station)), column);
  }

  /** As {@link StoredValues#before}. */
  public List<StoredValues.Sample> valuesBefore(
      String network, String station, Column column, long micros) {
    return values.before(new StationSelector(asStored(network), asStored(station)), column, micros);
  }

  private static String asStored(String id) {
    return id.strip().replace(' ', '_');
  }

  /**
   * How many questions are put to a sender at once. Each names all headings of its table, so a wide
   * table has fewer, unless they are accepted without being sent.
   */
  public int questionsMax(int headings) {
    return mode == Mode.ACCEPT
        ? Question.COUNT_MAX
        : Math.max(
            QUESTIONS_MIN,
            Math.min(Question.COUNT_MAX, NAMED_HEADINGS_MAX / Math.max(1, headings)));
  }

  public Answers withMode(Mode other) {
    return new Answers(other, given, stored, values, writers, records);
  }

  /** Replaces the lines of one origin. */
  public Answers withLines(ColumnOrigin origin, BiFunction<String, List<String>, String> lines) {
    return with((asked, network, headings) ->
        asked == origin ? lines.apply(network, headings) : given.of(asked, network, headings));
  }

  /** Shows a watcher the headings and lines of each table that a reader asks about. */
  public Answers watchedBy(BiConsumer<List<String>, String> watcher) {
    return with((origin, network, headings) -> {
      String lines = given.of(origin, network, headings);
      watcher.accept(headings, lines);
      return lines;
    });
  }

  private Answers with(Lines lines) {
    return new Answers(mode, lines, stored, values, writers, records);
  }

  public Answers withStored(BiPredicate<StationSelector, Column> isStored) {
    return new Answers(mode, given, isStored, values, writers, records);
  }

  public Answers withValues(StoredValues others) {
    return new Answers(mode, given, stored, others, writers, records);
  }

  /** Gives, by network, what earlier puts have recorded; by default each put starts empty. */
  public Answers withWriters(Function<String, ColumnWriters> byNetwork) {
    return new Answers(mode, given, stored, values, byNetwork, records);
  }

  public Answers withRecords(SensorRecords others) {
    return new Answers(mode, given, stored, values, writers, others);
  }
}
