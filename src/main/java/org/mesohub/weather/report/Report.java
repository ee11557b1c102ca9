package org.mesohub.weather.report;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.weather.statistics.StatisticsRow;

/**
 * The content of a report, which is the same in every format. The names of its components are those
 * of the JSON form and of the message {@code ClimateReport}.
 *
 * @param heading the station, then the period, lines that describe the station, and last whether
 *     the period is final or provisional
 * @param warnings what a reader must know before the figures
 * @param period the month or year, up to its last finished day
 * @param parts the days of the month, or the months of the year
 * @param summaries small tables of the whole period
 * @param details tables with a row for each day or month
 * @param commit the one whose figures it has; 0 if other clusters have contributed
 */
public record Report(
    String station,
    List<String> heading,
    List<String> warnings,
    Period period,
    List<Period> parts,
    List<Table> summaries,
    List<Table> details,
    List<Note> notes,
    long commit) {

  /**
   * What is known about the rows that were read.
   *
   * @param rules the station's flags, adjustments and estimates
   * @param removedValues by checks and flags
   * @param missingClusters those without a complete response
   * @param notices of the statistics
   * @param findings sentences on what the checks find in the period, and nobody has reviewed
   */
  public record Provenance(
      ReportStation site,
      NetworkDescription network,
      List<Edit> rules,
      List<AnswerSources.Source> sources,
      long removedValues,
      List<String> missingClusters,
      List<String> notices,
      List<String> findings,
      long commit) {}

  /**
   * A day, month or year.
   *
   * @param figures by index; without those that the station never has
   */
  public record Period(String label, int days, Map<String, Value> figures) {}

  /** A figure of one period. Its unit is a UCUM code, and an unknown number is null. */
  public record Value(
      String unit,
      @Nullable Double value,
      @Nullable Double normal,
      @Nullable Double departure,
      int daysWithData,
      boolean hasTrace,
      boolean isIncomplete,
      boolean isEstimated) {}

  public record Row(List<Cell> cells) {}

  /**
   * @param footer rows that summarize the others
   */
  public record Table(String title, List<Heading> headings, List<Row> body, List<Row> footer) {
    public List<List<Cell>> rows() {
      return Stream.concat(body.stream(), footer.stream()).map(Row::cells).toList();
    }

    /** The first column of each group. */
    public List<Integer> groups() {
      return IntStream.range(0, headings.size())
          .filter(at -> at == 0 || !headings.get(at).group.equals(headings.get(at - 1).group))
          .boxed()
          .toList();
    }

    /** The number of columns of the group that starts at a column. */
    public int span(int first) {
      String group = headings.get(first).group;
      return (int) headings.stream().skip(first).takeWhile(one -> one.group.equals(group)).count();
    }
  }

  /**
   * @param group shared with neighbouring columns; may be empty
   */
  public record Heading(String group, String name) {}

  /**
   * @param number what the text shows, unrounded; null if that is no number
   * @param unit the UCUM code of a figure; empty for other cells
   * @param isRecord whether no year has exceeded it
   */
  public record Cell(String text, @Nullable Double number, String unit, boolean isRecord) {
    static final Cell EMPTY = of("");

    public static Cell of(String text) {
      return new Cell(text, null, "", false);
    }

    static Cell of(int number) {
      return new Cell(Integer.toString(number), (double) number, "", false);
    }
  }

  public record Note(String topic, String text) {}

  /** The same for a reader who knows the station by another key. */
  public static Report of(
      ReportRequest request,
      List<StatisticsRow> statistics,
      Provenance provenance,
      StationKey shown) {
    var climate = new ClimateFigures(request, provenance.site, statistics);
    var text = new ReportText(climate, provenance);
    var tables = new ReportTables(climate);
    return new Report(
        shown.toString(),
        text.heading(shown),
        text.warnings(),
        climate.whole.result(),
        climate.parts.stream().map(ClimateFigures.Period::result).toList(),
        tables.summaries(),
        tables.details(),
        text.notes(),
        provenance.commit);
  }

  /** Adds notices to a report that was made without them. */
  public Report withNotices(List<String> notices) {
    return new Report(
        station,
        heading,
        warnings,
        period,
        parts,
        summaries,
        details,
        ReportText.withNotices(notes, notices),
        commit);
  }

  public Report withNoteTexts(UnaryOperator<String> change) {
    List<Note> changed =
        notes.stream().map(note -> new Note(note.topic, change.apply(note.text))).toList();
    return new Report(
        station, heading, warnings, period, parts, summaries, details, changed, commit);
  }

  public List<Table> tables() {
    return Stream.concat(summaries.stream(), details.stream()).toList();
  }
}
