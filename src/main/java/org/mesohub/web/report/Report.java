package org.mesohub.web.report;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.query.AnswerSources;
import org.mesohub.station.Edit;
import org.mesohub.station.NetworkDescription;
import org.mesohub.statistics.StatisticsRow;
import org.mesohub.web.Site;

/**
 * The content of a report, which is the same in every format. Only the chart is markup.
 *
 * @param heading the station, then the period, then lines that describe the station
 * @param warnings what a reader must know before the figures
 * @param summaries small tables of the whole period
 * @param chart SVG; empty if there is nothing to draw
 * @param details tables with a row for each day or month
 */
@Internal(shared = true)
public record Report(
    List<String> heading,
    List<String> warnings,
    List<Table> summaries,
    String chart,
    List<Table> details,
    List<Note> notes) {

  /**
   * What is known about the rows that were read.
   *
   * @param rules the station's flags and adjustments; null if the reader may not list them
   * @param removedValues by checks and flags
   * @param missingClusters those without a complete response
   */
  @Internal(shared = true)
  public record Provenance(
      Site site,
      NetworkDescription network,
      @Nullable List<Edit> rules,
      List<AnswerSources.Source> sources,
      long removedValues,
      List<String> missingClusters) {}

  /**
   * @param footer rows that summarize the others
   */
  @Internal(shared = true)
  public record Table(
      String title, List<Heading> headings, List<List<Cell>> body, List<List<Cell>> footer) {
    public List<List<Cell>> rows() {
      return Stream.concat(body.stream(), footer.stream()).toList();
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
  @Internal(shared = true)
  public record Heading(String group, String name) {}

  /**
   * @param number what the text shows, unrounded; NaN if that is no number
   * @param isRecord whether no year has exceeded it
   */
  @Internal(shared = true)
  public record Cell(String text, double number, boolean isRecord) {
    static final Cell EMPTY = of("");

    static Cell of(String text) {
      return new Cell(text, Double.NaN, false);
    }

    static Cell of(int number) {
      return new Cell(Integer.toString(number), number, false);
    }
  }

  @Internal(shared = true)
  public record Note(String topic, String text) {}

  /**
   * Throws {@link ReportRequest.NoDataException}.
   *
   * @param statistics the result of {@link ReportRequest#statistics}
   */
  public static Report of(
      ReportRequest request, List<StatisticsRow> statistics, Provenance provenance) {
    var climate = new ClimateFigures(request, provenance.site.key(), statistics);
    var text = new ReportText(climate, provenance);
    var tables = new ReportTables(climate);
    return new Report(
        text.heading(),
        text.warnings(),
        tables.summaries(),
        ReportChart.svg(climate),
        tables.details(),
        text.notes());
  }

  public List<Table> tables() {
    return Stream.concat(summaries.stream(), details.stream()).toList();
  }
}
