package org.mesohub.storage.scan;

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
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.StoredId;

/**
 * A cell of {@link GaugeRules#COLUMN}. Clusters exchange it as text, with a line {@code TARGET FROM
 * TO EFFECT CLUSTER} for each rule, whose effect is a grade or a gain, followed by {@code days} for
 * a rule of whole days. A flag by value has {@code values} in place of its cluster, which no
 * release reads of a flag. For a joined station, a last line {@code (gauge) SINCE ID} names the
 * instrument.
 *
 * @param rules in their order; for a joined station, those of the instrument
 * @param instrument the one that the row is from; null unless the station has several
 */
public record GaugeCell(List<Rule> rules, @Nullable Instrument instrument) {
  public static final GaugeCell EMPTY = new GaugeCell(List.of(), null);

  /** Begins the line of the instrument. Read as a rule, it would cover no column. */
  private static final String INSTRUMENT = "(gauge) ";

  private static final String BY_VALUE = "values";

  /** A flag or a gain. */
  public sealed interface Rule {
    Target target();

    boolean isOfDays();
  }

  record Flag(Target target, TimeRange period, Grade grade, boolean isOfDays, boolean isByValue)
      implements Rule {}

  /**
   * @param cluster equal for the rules of one cluster
   */
  record Gain(Target target, TimeRange period, double factor, String cluster, boolean isOfDays)
      implements Rule {}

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
    if (Character.isLetter(words[3].charAt(0))) {
      return new Flag(target, period, Grade.valueOf(words[3]), isOfDays, words[4].equals(BY_VALUE));
    }
    return new Gain(target, period, Double.parseDouble(words[3]), words[4], isOfDays);
  }

  /** The text for the rows that a joined station has from one of its gauges. */
  static String text(List<Edit> rules, StoredId gauge) {
    String lines = text(rules);
    String name = INSTRUMENT + gauge.period().fromMicros() + " " + gauge.id().station();
    return lines.isEmpty() ? name : lines + "\n" + name;
  }

  /** The text of the flags and gains among some rules. */
  static String text(List<Edit> rules) {
    var lines = new StringJoiner("\n");
    List<String> clusters = rules.stream().map(edit -> edit.stamp().cluster()).distinct().toList();
    for (Edit edit : rules) {
      String effect = effect(edit.change());
      if (!effect.isEmpty()) {
        var rule = (Change.Rule) edit.change();
        TimeRange period = edit.period();
        String times = period.fromMicros() + " " + period.toMicros();
        String cluster =
            rule.isByValue() ? BY_VALUE : String.valueOf(clusters.indexOf(edit.stamp().cluster()));
        lines.add(
            rule.variable()
                + " "
                + times
                + " "
                + effect
                + " "
                + cluster
                + (rule.isOfDays() ? " days" : ""));
      }
    }
    return lines.toString();
  }

  /** Empty for a rule that is neither a flag nor a gain. */
  private static String effect(Change change) {
    if (change instanceof Change.Flag flag) {
      return flag.grade().name();
    }
    if (change instanceof Change.Adjust adjust && adjust.operation() == Change.Operation.GAIN) {
      return adjust.amount().toPlainString();
    }
    return "";
  }
}
