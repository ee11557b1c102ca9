package org.mesohub.storage.scan;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.observation.station.Drift;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.StoredId;

/**
 * A cell of {@link GaugeRules#COLUMN}. Clusters exchange it as text, with a line {@code TARGET FROM
 * TO EFFECT CLUSTER} for each rule, whose effect is a grade or a gain, followed by {@code days} for
 * a rule of whole days. A flag by value has {@code values} in place of its cluster, which no
 * release reads of a flag. A drift is written as a bad flag, with {@code
 * drift:START:END:FROM:TO:CLUSTER} in that place, and an estimate as a good one, with {@code
 * estimate}. For a joined station, a last line {@code (gauge) SINCE ID} names the instrument.
 *
 * @param rules in their order; for a joined station, those of the instrument
 * @param instrument the one that the row is from; null unless the station has several
 */
public record GaugeCell(List<Rule> rules, @Nullable Instrument instrument) {
  public static final GaugeCell EMPTY = new GaugeCell(List.of(), null);

  /** Begins the line of the instrument. Read as a rule, it would cover no column. */
  private static final String INSTRUMENT = "(gauge) ";

  private static final String BY_VALUE = "values";

  private static final String DRIFT = "drift:";
  private static final String ESTIMATE = "estimate";

  /** A flag, a gain or an estimate. */
  public sealed interface Rule {
    Target target();

    boolean isOfDays();
  }

  record Flag(Target target, TimeRange period, Grade grade, boolean isOfDays, boolean isByValue)
      implements Rule {}

  /**
   * @param drift the factors over time; null for a constant factor
   * @param cluster equal for the rules of one cluster
   */
  record Gain(
      Target target,
      TimeRange period,
      double factor,
      Drift.@Nullable Line drift,
      String cluster,
      boolean isOfDays)
      implements Rule {}

  /** Of the report in the row of a time. */
  record Estimate(Target target, long micros) implements Rule {
    @Override
    public boolean isOfDays() {
      return false;
    }
  }

  /**
   * One of the gauges of a joined station, by the first id under which it reported.
   *
   * @param sinceMicros when the id began to mean this gauge
   */
  public record Instrument(long sinceMicros, String id) {
    /** Times are ordered by their digits: all releases must choose the same gauge. */
    private static final Comparator<Instrument> PREFERENCE =
        Comparator.comparing((Instrument one) -> Long.toString(one.sinceMicros))
            .thenComparing(Instrument::id);

    /** Whether another counts instead while both report. */
    public boolean yieldsTo(Instrument other) {
      return !equals(other) && PREFERENCE.compare(this, other) > 0;
    }
  }

  public boolean isEmpty() {
    return rules.isEmpty() && instrument == null;
  }

  public static GaugeCell parse(String text) {
    var rules = new ArrayList<Rule>();
    Instrument instrument = null;
    for (String line : text.lines().toList()) {
      if (line.startsWith(INSTRUMENT)) {
        String[] words = line.split(" ", 3);
        instrument = new Instrument(Long.parseLong(words[1]), words[2]);
      } else {
        rules.add(rule(line));
      }
    }
    return new GaugeCell(List.copyOf(rules), instrument);
  }

  /** The text of a cell with only the rules for some targets. */
  public static String only(String text, Predicate<Target> kept) {
    return text.lines()
        .filter(line -> line.startsWith(INSTRUMENT) || kept.test(rule(line).target()))
        .collect(Collectors.joining("\n"));
  }

  private static Rule rule(String line) {
    String[] words = line.split(" ", -1);
    Target target = Objects.requireNonNull(Target.parse(words[0]), line);
    var period = new TimeRange(Long.parseLong(words[1]), Long.parseLong(words[2]));
    boolean isOfDays = words.length > 5;
    if (words[4].equals(ESTIMATE)) {
      return new Estimate(target, period.fromMicros());
    }
    if (words[4].startsWith(DRIFT)) {
      String[] parts = words[4].split(":", -1);
      var span = new TimeRange(Long.parseLong(parts[3]), Long.parseLong(parts[4]));
      Drift.Line drift = new Drift(new BigDecimal(parts[2]), span).line(new BigDecimal(parts[1]));
      return new Gain(target, period, 1, drift, parts[5], isOfDays);
    }
    if (Character.isLetter(words[3].charAt(0))) {
      return new Flag(target, period, Grade.valueOf(words[3]), isOfDays, words[4].equals(BY_VALUE));
    }
    return new Gain(target, period, Double.parseDouble(words[3]), null, words[4], isOfDays);
  }

  /** The text for the rows that a joined station has from one of its gauges. */
  static String text(List<Edit> rules, StoredId gauge) {
    String lines = text(rules);
    String name = INSTRUMENT + gauge.period().fromMicros() + " " + gauge.id().station();
    return lines.isEmpty() ? name : lines + "\n" + name;
  }

  /** The text of the flags, gains and estimates among some rules. */
  static String text(List<Edit> rules) {
    var lines = new StringJoiner("\n");
    List<String> clusters = rules.stream().map(edit -> edit.stamp().cluster()).distinct().toList();
    for (Edit edit : rules) {
      String effect = effect(edit.change(), clusters.indexOf(edit.stamp().cluster()));
      if (!effect.isEmpty()) {
        var rule = (Change.Rule) edit.change();
        TimeRange period = edit.period();
        String times = period.fromMicros() + " " + period.toMicros();
        lines.add(rule.variable() + " " + times + " " + effect + (rule.isOfDays() ? " days" : ""));
      }
    }
    return lines.toString();
  }

  /** The words {@code EFFECT CLUSTER}; empty for an offset or a rotation. */
  private static String effect(Change change, int cluster) {
    return switch (change) {
      case Change.Flag flag -> flag.grade().name() + " " + (flag.isByValue() ? BY_VALUE : cluster);
      case Change.Estimate _ -> Grade.GOOD.name() + " " + ESTIMATE;
      case Change.Adjust adjust when adjust.operation() == Change.Operation.GAIN ->
          gain(adjust.amount().toPlainString(), adjust.drift(), cluster);
      default -> "";
    };
  }

  private static String gain(String start, @Nullable Drift drift, int cluster) {
    if (drift == null) {
      return start + " " + cluster;
    }
    String times = drift.span().fromMicros() + ":" + drift.span().toMicros();
    String line = start + ":" + drift.end().toPlainString() + ":" + times;
    return Grade.BAD.name() + " " + DRIFT + line + ":" + cluster;
  }
}
