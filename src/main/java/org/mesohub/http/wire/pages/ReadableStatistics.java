package org.mesohub.http.wire.pages;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Wording;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.weather.statistics.BasisWords;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsRow;

/** The default statistics as a file for people, with a row for each station, sensor and period. */
public final class ReadableStatistics {
  private static final Map<String, String> HEADINGS =
      Map.of("min", "Minimum", "max", "Maximum", "mean", "Mean", "sum", "Total");

  private static final Map<String, String> OF_DAYS =
      Map.of("min", "daily low", "max", "daily high", "mean", "daily mean");

  private static final Pattern DAILY_ELEMENT = Pattern.compile("(.+)\\.(min|max|mean)(.*)");

  /** The words of a basis that a reader needs. */
  private static final List<String> NOTES =
      Stream.concat(Stream.of("incomplete", BasisWords.DOUBTFUL), BasisWords.OF_CHANGES.stream())
          .toList();

  private final ReadableFile file = new ReadableFile();
  private final FileZones zones;
  private final int[] shown;
  private final int trace;

  public ReadableStatistics(List<Statistic> statistics, FileZones zones) {
    List<String> names = statistics.stream().map(Statistic::name).toList();
    this.zones = zones;
    this.shown =
        IntStream.range(0, names.size())
            .filter(at -> HEADINGS.containsKey(names.get(at)))
            .toArray();
    this.trace = names.indexOf("trace");
    file.addClock("Period");
    file.add("Variable");
    IntStream.of(shown).forEach(at -> file.add(HEADINGS.getOrDefault(names.get(at), "")));
    file.add("Coverage (%)");
    file.add("Note");
    zones.addHeadings(file, List.of("Start", "End"));
  }

  public TableWriter writer(OutputFormat format) {
    return file.writer(format);
  }

  public Rows rows(List<StatisticsRow> page) {
    List<StatisticsRow> rows = List.copyOf(page); // a page makes a row whenever it is read
    int count = rows.size();
    var labels = new HashMap<String, String>();
    var cells = new ArrayList<Cells>();
    cells.add(Cells.texts(count, row -> rows.get(row).station().network()));
    cells.add(Cells.texts(count, row -> rows.get(row).station().station()));
    cells.add(Cells.texts(count, row -> rows.get(row).period().replace('T', ' ')));
    cells.add(
        Cells.texts(
            count,
            row ->
                Wording.caption(
                    labels.computeIfAbsent(rows.get(row).variable(), ReadableStatistics::label),
                    rows.get(row).unit())));
    for (int at : shown) {
      cells.add(Cells.numbers(count, row -> rows.get(row).values()[at]));
    }
    cells.add(Cells.numbers(count, row -> 100 * rows.get(row).coverage()));
    cells.add(Cells.texts(count, row -> note(rows.get(row))));
    cells.addAll(
        zones.cells(
            count,
            row -> ZoneId.of(rows.get(row).zone()),
            List.of(
                rows.stream().mapToLong(row -> row.range().fromMicros()).toArray(),
                rows.stream().mapToLong(row -> row.range().toMicros()).toArray())));
    return new Rows(count, cells);
  }

  /** {@code Wind speed, sensor 2, daily high} for {@code wind_speed.max_2}. */
  private static String label(String series) {
    Matcher element = DAILY_ELEMENT.matcher(series);
    if (element.matches()) {
      return label(element.group(1) + element.group(3)) + ", " + OF_DAYS.get(element.group(2));
    }
    String stored =
        series
            .replaceFirst("^daily_temperature(?=$|_m?\\d)", "air_temperature")
            .replaceFirst("^precipitation(?=$|_m?\\d)", PlainNames.PRECIPITATION);
    return ReadableFile.title(VariableNames.label(stored));
  }

  private String note(StatisticsRow row) {
    List<String> basis = List.of(row.basis().split(" ", -1));
    boolean isTrace = trace >= 0 && row.values()[trace] > 0;
    return Stream.concat(
            Stream.of("trace").filter(word -> isTrace), NOTES.stream().filter(basis::contains))
        .collect(Collectors.joining(", "));
  }
}
