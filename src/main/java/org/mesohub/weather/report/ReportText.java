package org.mesohub.weather.report;

import static java.util.function.Predicate.not;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.format.DateTimeFormatter;
import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.UnitSymbols;
import org.mesohub.observation.Units;
import org.mesohub.observation.Wording;
import org.mesohub.observation.rules.FindingReason;
import org.mesohub.observation.rules.Overlaps;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.StationPositions;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.report.ClimateFigures.Period;
import org.mesohub.weather.report.Report.Note;
import org.mesohub.weather.report.Report.Provenance;
import org.mesohub.weather.statistics.BasisWords;
import org.mesohub.weather.statistics.StationZones;
import org.mesohub.weather.statistics.index.BasePeriod;

/** The heading, the warnings and the notes of a report. */
final class ReportText {
  private static final int SOURCES_MAX = 4;
  private static final int RULES_MAX = 100;

  /** The author of edits at a node that requires no token. */
  private static final String ANONYMOUS = "anonymous";

  private static final Set<String> EXPLAINING =
      Set.of("Symbols", "Days", "Normals", "Records", "Quality");

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("d MMMM uuuu", Locale.US);

  /** The instruments that the figures come from. */
  private static final List<Target> INSTRUMENTS =
      Stream.of(
              "air_temperature",
              "lwe_thickness_of_precipitation_amount",
              "thickness_of_snowfall_amount",
              "wind_speed",
              "wind_speed_of_gust",
              "peak_wind_speed")
          .map(variable -> new Target(variable, null, Target.ANY, Target.ANY))
          .toList();

  private final ClimateFigures climate;
  private final Period whole;
  private final Provenance provenance;
  private final String unitOfTime;

  ReportText(ClimateFigures climate, Provenance provenance) {
    this.climate = climate;
    this.whole = climate.whole;
    this.provenance = provenance;
    this.unitOfTime = climate.request.unitOfTime();
  }

  /** The name of the month of a label such as {@code 2024-05}. */
  static String month(String label) {
    return Month.of(Integer.parseInt(label.substring(5, 7)))
        .getDisplayName(TextStyle.FULL, Locale.US);
  }

  static String joined(String separator, String... parts) {
    return Stream.of(parts).filter(not(String::isEmpty)).collect(Collectors.joining(separator));
  }

  /**
   * The station as it was at noon of the last day, so that a move dated in UTC counts by its date.
   */
  private Located site() {
    StationTimeline timeline = provenance.site().timeline();
    long noon = whole.range().toMicros() - Day.MICROS / 2;
    return timeline.varies() ? timeline.at(noon) : provenance.site();
  }

  List<String> heading(StationKey shown) {
    ReportStation site = provenance.site();
    Located then = site();
    NetworkDescription network = provenance.network();
    String position =
        then.hasPosition()
            ? degrees(then.latitude(), "N", "S") + ", " + degrees(then.longitude(), "E", "W")
            : "";
    return Stream.of(
            site.name().isEmpty() ? site.key().station() : site.name(),
            "Climate summary, "
                + (climate.request.isYear() ? "" : month(whole.label) + " ")
                + whole.year(),
            joined(
                " · ",
                "Station " + shown,
                joined(", ", site.state(), site.country()),
                position,
                then.elevation().isEmpty() ? "" : elevation(then.elevation()) + " above sea level",
                moves()),
            joined(
                " · ",
                network.title().isEmpty() ? site.networkName() : network.title(),
                network.institution(),
                network.contact()),
            status())
        .filter(not(String::isEmpty))
        .toList();
  }

  /** Whether the period is final, and who has approved it. */
  private String status() {
    List<Approval> approvals =
        Approval.unaltered(provenance.site().approvals(), relevant(provenance.rules()).toList());
    String approved =
        approvals.stream()
            .map(Approval::edit)
            .filter(this::isInPeriod)
            .max(Edit.ORDER)
            .map(last ->
                joined(
                    " by ",
                    "approved on " + DATE.format(local(last.stamp().timeMicros())),
                    last.stamp().author().equals(ANONYMOUS) ? "" : last.stamp().author()))
            .orElse("");
    List<TimeRange> periods = Approval.finalPeriods(approvals);
    if (Approval.isFinal(periods, whole.range())) {
      return "Final: " + approved;
    }
    return periods.stream()
        .map(period -> period.intersect(whole.range()))
        .filter(not(TimeRange::isEmpty))
        .map(part -> "from " + time(part.fromMicros()) + " until " + time(part.toMicros()))
        .reduce((earlier, later) -> earlier + " and " + later)
        .map(parts -> "Provisional, but final " + parts + ": " + approved)
        .orElse(
            provenance.site().approvals().stream().map(Approval::edit).anyMatch(this::isInPeriod)
                ? "Provisional: rules that the owner has not approved apply"
                : "Provisional: not approved");
  }

  /** The moves in the period. One at midnight UTC was entered as a date. */
  private String moves() {
    StationTimeline timeline = provenance.site().timeline();
    String dates =
        timeline.sitings().stream()
            .map(siting -> siting.range().fromMicros())
            .filter(time -> time > provenance.site().rows().fromMicros())
            .filter(time -> StationPositions.isMove(timeline.at(time - 1), timeline.at(time)))
            .map(time ->
                time % Day.MICROS == 0
                    ? LocalDate.ofEpochDay(time / Day.MICROS)
                    : local(time).toLocalDate())
            .map(LocalDate::toString)
            .filter(date -> date.startsWith(whole.label))
            .distinct()
            .collect(Collectors.joining(", "));
    return dates.isEmpty() ? "" : "site changed " + dates;
  }

  private static String degrees(String text, String positive, String negative) {
    var angle = new BigDecimal(text);
    return angle.abs().setScale(4, RoundingMode.HALF_UP).stripTrailingZeros().toPlainString()
        + "° "
        + (angle.signum() < 0 ? negative : positive);
  }

  List<String> warnings() {
    var warnings = new ArrayList<String>();
    if (!provenance.missingClusters().isEmpty()) {
      warnings.add(
          "Incomplete: no complete response from %s, so any figure may be wrong."
              .formatted(String.join(", ", provenance.missingClusters())));
    }
    LocalDate end = local(whole.range().toMicros()).toLocalDate();
    if (end.toString().startsWith(whole.label)) {
      warnings.add(
          "The %s is in progress. Its values and normals end with %s."
              .formatted(unitOfTime, DATE.format(end.minusDays(1))));
    }
    if (climate.request.zone().isEmpty() && StationZones.isUnknown(site())) {
      warnings.add(
          "Days are in UTC, except those of daily tables: the station has no time zone or position. Edit the station to give it one.");
    }
    if (!climate.hasCompleteDay()) {
      warnings.add(
          "No day of this %s has enough reports. The station's daily statistics show their coverage; reports of whole days may need another time zone or start of the day."
              .formatted(unitOfTime));
    }
    if (!climate.doubtfulDates().isEmpty()) {
      warnings.add(
          "The rain of %s may be too high or too low: a step of the gauge may be rain or a fault."
              .formatted(String.join(", ", climate.doubtfulDates())));
    }
    boolean inInches = climate.unit(Figure.PRECIPITATION).equals("in");
    climate
        .leftOver()
        .forEach((date, rain) ->
            warnings.add(
                "Rain of %s fell during a gap up to %s, and is in no day's total."
                    .formatted(rain.text(inInches), date)));
    if (!provenance.findings().isEmpty()) {
      warnings.add(
          "The figures may include faulty values that nobody has reviewed: see Unreviewed below.");
    }
    return warnings;
  }

  private LocalDateTime local(long micros) {
    return LocalDateTime.ofInstant(Instant.ofEpochMilli(micros / 1_000), climate.zone);
  }

  List<Note> notes() {
    NetworkDescription network = provenance.network();
    String doi = network.citation().contains(network.doi()) ? "" : network.doiUrl();
    List<Note> notes =
        Stream.of(
                Stream.of(
                    new Note("Symbols", symbols()),
                    new Note("Days", days()),
                    new Note("Normals", normals()),
                    new Note("Records", records()),
                    new Note("Quality", quality())),
                provenance.findings().stream().map(text -> new Note("Unreviewed", text)),
                rules().stream(),
                Stream.of(
                    new Note("Sources", sources()),
                    new Note("Licence", licences()),
                    new Note("Cite as", joined(" ", network.citation(), doi)),
                    new Note("Compiled", compiled())))
            .flatMap(some -> some)
            .filter(note -> !note.text().isEmpty())
            .toList();
    return withNotices(notes, provenance.notices());
  }

  private String compiled() {
    String date = DATE.format(climate.request.today(climate.zone));
    String commit = provenance.commit() == 0 ? "" : ", from commit " + provenance.commit();
    return climate.request.asOfCommit() == 0
        ? date + ", by Mesohub" + commit + "."
        : "By Mesohub" + commit + ", as of " + date + ".";
  }

  /** Notices follow the notes that explain the figures. */
  static List<Note> withNotices(List<Note> notes, List<String> notices) {
    var all = new ArrayList<>(notes);
    long explaining = notes.stream().takeWhile(note -> EXPLAINING.contains(note.topic())).count();
    all.addAll((int) explaining, notices.stream().map(text -> new Note("Notice", text)).toList());
    return List.copyOf(all);
  }

  private String symbols() {
    return "M: missing, or withheld because too many days are missing. *: days"
        + " or hours are missing, so a total, maximum or count and its departure may be too low, and a"
        + " minimum too high. T: trace. + after a date: also on earlier days."
        + (isEstimated() ? " E: estimated, wholly or in part." : "");
  }

  private boolean isEstimated() {
    return whole.basis().contains(BasisWords.ESTIMATED);
  }

  private String days() {
    return "Days begin at %s, %s; daily tables keep their own days. A day without enough reports shows what was measured, but has no mean and is not among the days with data.%s%s%s"
        .formatted(
            climate.request.dayStarts().isEmpty() ? "00:00" : climate.request.dayStarts(),
            climate.zone,
            climate.request.changesZone(provenance.site())
                ? " The station's recorded or estimated zone has changed; this one is assumed for its whole record."
                : "",
            climate.has(Figure.MEAN)
                ? " The mean temperature is that of the maximum and the minimum."
                : "",
            whole.basis().contains("sparse_samples")
                ? " Some days have only sparse samples, which miss the extremes; their means and degree days are estimates."
                : "");
  }

  private String elevation(String metres) {
    return climate.request.units().equals("us")
        ? Math.round(Units.convert(Double.parseDouble(metres), "m", "[ft_i]")) + " ft"
        : metres + " m";
  }

  private String normals() {
    BasePeriod base = BasePeriod.parse(climate.request.basePeriod());
    if (climate.hasNormals(whole)) {
      return joined(
          " ",
          "Unsmoothed means of %s at this station; each needs %s complete years."
              .formatted(base, base.yearsOfNormal()),
          leftOut());
    }
    List<String> years =
        climate.years.stream()
            .filter(one ->
                !Double.isNaN(one.value(Figure.MEAN))
                    || !Double.isNaN(one.value(Figure.PRECIPITATION)))
            .map(Period::year)
            .toList();
    String own = years.size() < 2 ? "" : years.get(0) + "-" + years.getLast();
    return "None, as they need data in %s %% of the years %s.%s"
        .formatted(
            100 * base.yearsOfNormal() / base.years(),
            base,
            !own.isEmpty() && climate.hasNormals(climate.toDate(whole.label, own))
                ? " The station's own record has enough for the base period " + own + "."
                : "");
  }

  /** Names the years and months that the normals of the period leave out, with their figures. */
  private String leftOut() {
    var figures = new LinkedHashMap<String, List<String>>();
    for (Figure figure : climate.request.figures()) {
      String times =
          whole.leftOut(figure).stream()
              .map(
                  label -> label.contains("-") ? month(label) + " " + label.substring(0, 4) : label)
              .collect(Collectors.joining(", "));
      if (!times.isEmpty()) {
        figures.computeIfAbsent(times, absent -> new ArrayList<>()).add(figure.name());
      }
    }
    return figures.isEmpty()
        ? ""
        : figures.entrySet().stream()
            .map(one -> "%s (%s)".formatted(one.getKey(), String.join(", ", one.getValue())))
            .collect(Collectors.joining("; ", "Left out for gaps: ", "."));
  }

  private String records() {
    if (!climate.hasRecords()) {
      return "None, as no other year has values on these dates.";
    }
    return "Of the stored days, %s, with the latest year of each. Values that equal a record of %s or more years are highlighted. Ranks compare the %ss that have enough days, except where gaps leave the order open.%s"
        .formatted(
            climate.span(),
            ReportTables.RECORD_YEARS_MIN,
            unitOfTime,
            provenance.site().timeline().history().hasMoved() ? " The station has moved." : "");
  }

  private String quality() {
    List<Edit> rules = provenance.rules();
    long removed = provenance.removedValues();
    long others = relevant(rules).filter(not(this::isInPeriod)).count();
    boolean hasRemoteRows = provenance.sources().stream().anyMatch(one -> !one.cluster().isEmpty());
    return joined(
        " ",
        removed == 0
            ? ""
            : "Values of the whole record left out by checks and flags: " + removed + ".",
        rules().isEmpty() && !hasRemoteRows
            ? "No flags or adjustments in this " + unitOfTime + "."
            : "",
        others == 0 ? "" : "Flags and adjustments at other times: " + others + ".",
        hasRemoteRows ? "Flags and adjustments that only other clusters hold are not listed." : "",
        whole.basis().contains("adjusted") ? "Some values are adjusted." : "",
        isEstimated() ? "Some values are estimated." : "");
  }

  private static Stream<Edit> relevant(List<Edit> rules) {
    return rules.stream()
        .filter(edit -> {
          Target target = Target.parse(((Change.Rule) edit.change()).variable());
          return INSTRUMENTS.stream().anyMatch(Objects.requireNonNull(target)::overlaps);
        });
  }

  private boolean isInPeriod(Edit edit) {
    return edit.overlaps(whole.range());
  }

  private List<Note> rules() {
    List<Edit> rules = relevant(provenance.rules()).filter(this::isInPeriod).toList();
    var notes =
        new ArrayList<>(rules.stream().limit(RULES_MAX).map(edit -> rule(edit, rules)).toList());
    if (rules.size() > RULES_MAX) {
      String more = "%s more, which the station's page lists.";
      notes.add(new Note("Flags", more.formatted(rules.size() - RULES_MAX)));
    }
    return notes;
  }

  private Note rule(Edit edit, List<Edit> listed) {
    var rule = (Change.Rule) edit.change();
    TimeRange period = edit.period();
    String times =
        rule instanceof Change.Estimate
            ? Target.of(rule).beforeTime() + time(period.fromMicros())
            : joined(
                " ",
                period.fromMicros() > TimeRange.TIME_MIN_MICROS
                    ? "from " + time(period.fromMicros())
                    : "",
                period.toMicros() < TimeRange.TIME_END_MICROS ? end(period.toMicros()) : "");
    return new Note(
        switch (rule) {
          case Change.Flag _ -> "Flag";
          case Change.Adjust _ -> "Adjustment";
          case Change.Estimate _ -> "Estimate";
        },
        joined(
                ": ",
                joined(
                    ", ",
                    subject(Target.of(rule)) + " " + effect(rule, period),
                    times.isEmpty() ? "at all times" : times),
                Disclosure.readable(FindingReason.published(edit)))
            + Overlaps.repetition(edit, listed));
  }

  private static String subject(Target target) {
    String level = Objects.requireNonNullElse(target.level(), "");
    return joined(
        " ",
        target.variable().equals(Target.ALL) ? "all variables" : Wording.label(target.variable()),
        level.isEmpty() ? "" : "at " + level + " m",
        target.sensor() == Target.ANY ? "" : "of sensor " + (target.sensor() + 1),
        target.intervalSeconds() > 0 ? "over " + Wording.interval(target.intervalSeconds()) : "");
  }

  private static String effect(Change.Rule rule, TimeRange period) {
    return switch (rule) {
      case Change.Flag flag -> flag.effect(period);
      case Change.Adjust adjust ->
          joined(
              " ",
              adjust.operation() + " " + adjust.amounts(period),
              UnitSymbols.of(adjust.unit()));
      case Change.Estimate estimate ->
          joined(" ", estimate.value().toPlainString(), UnitSymbols.of(estimate.unit()));
    };
  }

  /** A rule that includes its last minute ends a second after it. */
  private String end(long micros) {
    return local(micros).getSecond() == 1
        ? "up to and including " + time(micros - 1_000_000)
        : "until " + time(micros);
  }

  private String time(long micros) {
    return local(micros).toString().replace('T', ' ');
  }

  private String sources() {
    List<String> names =
        provenance.sources().stream()
            .map(one -> joined("/", one.cluster(), one.source()))
            .filter(not(String::isEmpty))
            .distinct()
            .toList();
    return String.join(", ", names.subList(0, Math.min(SOURCES_MAX, names.size())))
        + (names.size() > SOURCES_MAX ? " and others" : "");
  }

  private String licences() {
    String ofNetwork = provenance.network().licence();
    return provenance.sources().stream()
        .map(Source::licence)
        .map(licence -> licence.isEmpty() ? ofNetwork : licence)
        .distinct()
        .map(licence -> licence.isEmpty() ? "not stated" : licence)
        .collect(Collectors.joining("; "));
  }
}
