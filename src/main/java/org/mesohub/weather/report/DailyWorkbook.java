package org.mesohub.weather.report;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.StyleSetter;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.UnitSymbols;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.check.Check;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.statistics.BasisWords;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.index.IndexRequest;

/**
 * Writes the high, low and rain of each station and day, as rows arrive. Texts are never formulas.
 * Used by one thread at a time.
 */
public final class DailyWorkbook {
  public static final List<String> INDICES = List.of("TX", "TN", "RR");

  private static final List<String> FIGURES = List.of("High", "Low", "Rain");
  private static final int RAIN = 2;
  private static final int[] WIDTHS = {38, 12, 11, 11, 11, 44, 22, 12};

  /** Excel has no dates before 1900, and takes that year for a leap year. */
  private static final String DATE_MIN = "1900-03-01";

  private static final String EXPLANATION =
      """
      Values|Each day's highest and lowest air temperature, and its rain with melted snow, as in the station's climate report.
      Date|The day from midnight to midnight in the time zone that is listed below for the station. Daily tables keep their own days.
      Empty cell|No value. This does not mean that the day was dry.
      *|Incomplete day: the true high or rain may be higher, and the true low lower.
      ?|Unreviewed: automatic checks suggest a faulty sensor, and nobody has looked at it yet. Doubtful: a step of the rain gauge may be rain or a fault. Suspect: somebody has flagged a value of the day as doubtful. Not checked: see the notice above.
      T|Trace: too little rain to measure.
      Status|Final: the owner has approved the whole day, and its values no longer change. Provisional: they may still change.
      Quality|Impossible values and those flagged as bad are left out.
      """;

  private static final String ADJUSTED =
      "A value of the day was corrected by an offset or a gain, which the station's climate report lists.";

  private static final String ESTIMATED =
      "Estimated, wholly or in part, by the data's source or by a reviewer. The station's climate report lists the reviewers' estimates.";

  private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
  private final Workbook book = new Workbook(pending, "Mesohub", null);
  private final Worksheet days = book.newWorksheet("Days");
  private final Map<StationKey, String> zones = new HashMap<>();
  private final Set<String> traces = new HashSet<>();

  private final Map<String, LeftOver> leftOver = new HashMap<>();

  private final IndexRequest request;
  private final List<String> units;
  private final Map<StationKey, String> names;
  private final Map<StationKey, TimeRange> records;
  private final @Nullable Map<StationKey, List<Finding>> findings;
  private final Map<String, Integer> nameCounts = new HashMap<>();
  private final SuspectTimes suspects;
  private final Map<StationKey, List<TimeRange>> finalPeriods;
  private int row;
  private boolean hasAdjusted;
  private boolean hasEstimates;

  /** The date, the station and the figure of each value that rests on an estimate. */
  private final Set<String> estimates = new HashSet<>();

  /**
   * @param records from the first row of each station to its last
   * @param findings the unreviewed ones of temperature and rain; null if the checks failed
   */
  public DailyWorkbook(
      IndexRequest request,
      Map<StationKey, String> names,
      Map<StationKey, TimeRange> records,
      @Nullable Map<StationKey, List<Finding>> findings,
      SuspectTimes suspects,
      Map<StationKey, List<TimeRange>> finalPeriods) {
    this.finalPeriods = finalPeriods;
    this.request = request;
    this.units = request.columns().stream().map(one -> UnitSymbols.of(one.unit())).toList();
    this.names = names;
    this.records = records;
    this.findings = findings;
    this.suspects = suspects;
    names
        .keySet()
        .forEach(key -> nameCounts.merge(name(key).toLowerCase(Locale.ROOT), 1, Integer::sum));
    String heading = "Station,Date,High (%s),Low (%s),Rain (%s),Note,Station id,Status";
    heading(days, WIDTHS, heading.formatted(units.toArray()).split(","));
  }

  /** Takes the request's statistics with {@code trace} appended, before their indices. */
  public List<StatisticsRow> noteTraces(List<StatisticsRow> statistics) {
    int trace = request.statistics().statistics.size();
    statistics.stream()
        .filter(day -> day.variable().equals("precipitation"))
        .filter(day -> day.values()[trace] == 1)
        .forEach(day -> traces.add(day.period() + day.station()));
    for (StatisticsRow day : statistics) {
      LeftOver.of(day, request).ifPresent(rain -> leftOver.put(day.period() + day.station(), rain));
      for (int figure = 0; figure < FIGURES.size(); figure++) {
        if (BasisWords.isEstimated(day.basis()) && request.reads(figure, day.variable())) {
          estimates.add(day.period() + day.station() + " " + figure);
        }
      }
    }
    return statistics;
  }

  /** Takes rows of the {@link #INDICES}, and returns the next bytes of the file. */
  public byte[] add(List<StatisticsRow> all) throws IOException {
    List<StatisticsRow> rows = all.stream().filter(this::isInRecord).toList();
    if (row + rows.size() >= Worksheet.MAX_ROWS) {
      throw InvalidQueryException.tooLarge(
          "an Excel sheet holds at most 1,048,575 rows; choose fewer days or stations");
    }
    rows.forEach(this::day);
    days.flush();
    byte[] bytes = pending.toByteArray();
    pending.reset();
    return bytes;
  }

  /** A day before the first row may have the amount that this row reports. */
  private boolean isInRecord(StatisticsRow day) {
    return !records.getOrDefault(day.station(), TimeRange.ALL).intersect(day.range()).isEmpty()
        || IntStream.range(0, FIGURES.size()).anyMatch(at -> !Double.isNaN(day.values()[at]))
        || leftOver.containsKey(day.period() + day.station());
  }

  private void day(StatisticsRow day) {
    days.inlineString(++row, 0, distinctName(day.station()));
    if (day.period().compareTo(DATE_MIN) < 0) {
      days.inlineString(row, 1, day.period());
    } else {
      days.value(row, 1, LocalDate.parse(day.period()));
      days.style(row, 1).format("yyyy-mm-dd").horizontalAlignment("left").set();
    }
    var notes = new ArrayList<String>();
    for (int figure = 0; figure < FIGURES.size(); figure++) {
      if (!Double.isNaN(day.values()[figure])) {
        zones.put(day.station(), day.zone());
        value(day, figure, notes);
      }
    }
    if (List.of(day.basis().split(" ", -1)).contains("adjusted")) {
      notes.add("Adjusted");
      hasAdjusted = true;
    }
    LeftOver rain = leftOver.remove(day.period() + day.station());
    if (rain != null) {
      notes.add("Rain of " + rain.text(units.get(RAIN).equals("in")) + " is in no day");
    }
    if (!notes.isEmpty()) {
      days.inlineString(row, 5, String.join("; ", notes));
    }
    days.inlineString(row, 6, day.station().toString());
    boolean isFinal =
        Approval.isFinal(finalPeriods.getOrDefault(day.station(), List.of()), day.range());
    days.inlineString(row, 7, isFinal ? Approval.FINAL : Approval.PROVISIONAL);
  }

  /** The cell stays a number. Its format has the symbols, and the note has their words. */
  private void value(StatisticsRow day, int figure, List<String> notes) {
    double value = day.values()[figure];
    boolean isInches = units.get(figure).equals("in");
    String format = isInches ? "0.00" : "0.0";
    var marks = new ArrayList<String>();
    boolean isWet = figure == RAIN && (traces.remove(day.period() + day.station()) || value > 0);
    if (isWet && value < (isInches ? 0.005 : 0.05)) {
      format = "\\T";
      marks.add("trace");
    }
    if (estimates.remove(day.period() + day.station() + " " + figure)) {
      format += "\\E";
      marks.add("estimated");
      hasEstimates = true;
    }
    if (request.incomplete(day.basis()).get(figure)) {
      format += "\\*";
      marks.add("incomplete");
    }
    String doubt = doubt(day, figure);
    if (!doubt.isEmpty()) {
      format += "\\?";
      marks.add(doubt);
    }
    days.value(row, 2 + figure, value);
    StyleSetter style = days.style(row, 2 + figure).format(format);
    if (!marks.isEmpty()) {
      style.fillColor("FFF2CC");
      notes.add(FIGURES.get(figure) + " " + String.join(", ", marks));
    }
    style.set();
  }

  /** Why a value gets a question mark; empty if it gets none. */
  private String doubt(StatisticsRow day, int figure) {
    if (suspects.hasAny(day.station(), figure == RAIN, day.range())) {
      return "suspect";
    }
    if (figure == RAIN && BasisWords.isDoubtful(day.basis())) {
      return "doubtful";
    }
    if (findings == null) {
      return "not checked";
    }
    List<Finding> own = findings.getOrDefault(day.station(), List.of());
    return isUnreviewed(own, day, figure) ? "unreviewed" : "";
  }

  /** A frozen temperature may be a frozen logger, whose rain then reads as dry. */
  private static boolean isUnreviewed(List<Finding> own, StatisticsRow day, int figure) {
    return own.stream()
        .filter(one ->
            one.column().variable().contains("precipitation")
                ? figure == RAIN
                : figure != RAIN || one.check() == Check.PERSISTENCE)
        .anyMatch(one -> concerns(one, day.range()));
  }

  /** An interval that ends at midnight belongs to the day before. Findings of days begin at one. */
  private static boolean concerns(Finding finding, TimeRange day) {
    int interval = finding.column().intervalSeconds();
    long last = finding.toMicros() - (interval == 0 ? 0 : 1);
    long first = finding.fromMicros() - (interval % 86_400 == 0 ? 0 : 1);
    return day.overlapsClosed(Math.min(first, last), last);
  }

  /** Excel's filters and pivot tables would merge stations of one name, in whatever case. */
  private String distinctName(StationKey station) {
    String name = name(station);
    boolean isShared = nameCounts.getOrDefault(name.toLowerCase(Locale.ROOT), 0) > 1;
    return isShared ? name + " (" + station + ")" : name;
  }

  private String name(StationKey station) {
    String name = names.getOrDefault(station, "");
    return name.isEmpty() ? station.station() : name;
  }

  public boolean isEmpty() {
    return zones.isEmpty();
  }

  /**
   * Writes the sheet About, and returns the last bytes of the file.
   *
   * @param commit the one whose values it has; 0 for none
   */
  public byte[] finish(
      AnswerSources sources,
      Function<String, NetworkDescription> networks,
      List<String> notices,
      long commit)
      throws IOException {
    days.finish();
    Worksheet about = book.newWorksheet("About");
    heading(about, new int[] {38, 110}, "Topic", "Description");
    notices.forEach(text -> note(about, "Notice", text));
    note(about, "Units", "High in %s, low in %s, rain in %s.".formatted(units.toArray()));
    EXPLANATION.lines().map(line -> line.split("\\|")).forEach(one -> note(about, one[0], one[1]));
    note(about, "E", hasEstimates ? ESTIMATED : "");
    note(about, "Adjusted", hasAdjusted ? ADJUSTED : "");
    for (AnswerSources.Licensed terms : sources.licences()) {
      for (String id : terms.networks()) {
        NetworkDescription network = networks.apply(id);
        String licence = terms.licence().isEmpty() ? network.licence() : terms.licence();
        note(about, "Network " + id, network.title(), network.institution(), network.contact());
        note(about, "Licence of " + id, licence.isEmpty() ? "not stated" : licence);
        note(about, "Cite " + id + " as", network.citation(), network.doiUrl());
      }
    }
    for (StationKey key : new TreeSet<>(names.keySet())) {
      String zone = zones.getOrDefault(key, "").replaceFirst("^Z$|^(?=[+-])", "UTC");
      note(about, name(key), key.toString(), zone.isEmpty() ? "no values" : "time zone " + zone);
    }
    sources.list().forEach(one -> note(about, "Source", one.cluster(), one.source()));
    note(about, "Source", sources.hasMore() ? "Others are not listed." : "");
    note(about, "Commit", commit == 0 ? "" : Long.toString(commit));
    book.finish();
    return pending.toByteArray();
  }

  private void heading(Worksheet sheet, int[] widths, String... titles) {
    row = 0;
    sheet.freezePane(0, 1);
    for (int column = 0; column < titles.length; column++) {
      sheet.width(column, widths[column]);
      sheet.inlineString(0, column, titles[column]);
      sheet.style(0, column).bold().set();
    }
  }

  private void note(Worksheet sheet, String topic, String... parts) {
    String text = ReportText.joined(", ", parts);
    if (!text.isEmpty()) {
      sheet.inlineString(++row, 0, topic);
      sheet.inlineString(row, 1, text);
      sheet.style(row, 1).wrapText(true).set();
    }
  }
}
