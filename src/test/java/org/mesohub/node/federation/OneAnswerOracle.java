package org.mesohub.node.federation;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reviewed record as the manual describes it. Results map a time or a date to a number. */
final class OneAnswerOracle {
  private static final Duration HOUR = Duration.ofHours(1);

  /** Samples in °C, and hourly amounts in mm, each with its valid range. */
  enum Variable {
    TEMPERATURE(-95, 60),
    RAIN(0, 450);

    private final double min;
    private final double max;

    Variable(double min, double max) {
      this.min = min;
      this.max = max;
    }
  }

  /** What a question wants. From {@code MIN} on, the result has a number for each day. */
  enum Kind {
    VALUES,
    STORED,
    /** The last value of the days. */
    LATEST,
    /** The last value of all. */
    CURRENT,
    /** The value that is nearest to the question's moment, within an hour. */
    NEAREST,
    MIN,
    MAX,
    MEAN,
    COUNT,
    TOTAL,
    COUNT_ABOVE,
    /** 1 for each day with a value above the threshold. */
    DAY_ABOVE
  }

  /** How an interface is documented to differ from the common defaults. */
  enum Convention {
    UTC_DAYS,
    CELSIUS,
    KEEPS_REJECTED
  }

  /** A value as it was stored, and whether its source rejects it. */
  record Sent(double value, boolean isRejected) {}

  enum Effect {
    BAD,
    GOOD,
    OFFSET,
    GAIN
  }

  /** A flag or an adjustment. An offset is in kelvin. */
  record Rule(
      Variable variable, Effect effect, double amount, Instant from, Instant to, boolean isOfDays) {
    private boolean covers(Variable other, Instant time) {
      Instant placed = isOfDays ? withinDay(other, time) : time;
      return other == variable && !placed.isBefore(from) && placed.isBefore(to);
    }
  }

  /** A station, with all that it has sent and its rules in the order of their making. */
  static final class Station {
    final String network;
    final String id;
    final NavigableSet<Instant> reports = new TreeSet<>();
    final Map<Variable, NavigableMap<Instant, Sent>> sent =
        Map.of(Variable.TEMPERATURE, new TreeMap<>(), Variable.RAIN, new TreeMap<>());
    final List<Rule> rules = new ArrayList<>();
    @Nullable ZoneId recordedZone;
    @Nullable ZoneId fileZone;
    @Nullable ZoneId siteZone;
    @Nullable Integer longitude;
    boolean isFahrenheit;
    boolean holds;

    Station(String network, String id) {
      this.network = network;
      this.id = id;
    }

    NavigableMap<Instant, Sent> sent(Variable variable) {
      return Objects.requireNonNull(sent.get(variable));
    }

    ZoneId zone() {
      ZoneId solar = longitude == null ? null : ZoneOffset.ofHours(Math.round(longitude / 15f));
      return Stream.of(recordedZone, fileZone, siteZone, solar)
          .filter(Objects::nonNull)
          .findFirst()
          .orElse(ZoneOffset.UTC);
    }

    @Override
    public String toString() {
      return network + "/" + id;
    }
  }

  /**
   * @param to the first day that is left out
   * @param threshold in °C
   */
  record Question(
      Kind kind,
      Station station,
      Variable variable,
      LocalDate from,
      LocalDate to,
      Instant moment,
      double threshold) {}

  /** A reviewed value. If it holds, it does so until the next report, for at most an hour. */
  private record Value(Instant time, double value, Instant until) {}

  private final Question question;
  private final Station station;
  private final Variable variable;
  private final Set<Convention> conventions;
  private final ZoneId zone;

  OneAnswerOracle(Question question, Set<Convention> conventions) {
    this.question = question;
    this.station = question.station;
    this.variable = question.variable;
    this.conventions = conventions;
    this.zone = conventions.contains(Convention.UTC_DAYS) ? ZoneOffset.UTC : station.zone();
  }

  /** The question's threshold in the unit that the result shows. */
  double threshold() {
    return shown(question.threshold);
  }

  Map<String, Double> answer() {
    List<Value> all = question.kind == Kind.STORED ? stored() : reviewed();
    List<Value> inRange = all.stream().filter(one -> isAsked(date(one.time))).toList();
    return switch (question.kind) {
      case VALUES, STORED -> byTime(inRange.stream());
      case LATEST -> byTime(inRange.stream().max(Comparator.comparing(Value::time)).stream());
      case CURRENT -> byTime(all.stream().max(Comparator.comparing(Value::time)).stream());
      case NEAREST ->
          byTime(
              all.stream()
                  .filter(one -> distance(one).compareTo(HOUR) <= 0)
                  .min(Comparator.comparing(this::distance))
                  .stream());
      default -> byDay(all);
    };
  }

  private List<Value> stored() {
    return station.sent(variable).entrySet().stream()
        .map(one -> new Value(one.getKey(), one.getValue().value, one.getKey()))
        .toList();
  }

  /**
   * A held value is reviewed at the time when it was sent. A report in a period that is flagged as
   * bad lacks it, and later reports have it again.
   */
  private List<Value> reviewed() {
    var values = new ArrayList<Value>();
    for (Instant report : station.reports) {
      Map.Entry<Instant, Sent> last = station.sent(variable).floorEntry(report);
      if (last != null && (last.getKey().equals(report) || (station.holds && !isBad(report)))) {
        Instant next = Objects.requireNonNullElse(station.reports.higher(report), Instant.MAX);
        Instant end = Collections.min(List.of(next, report.plus(HOUR)));

        review(last.getKey(), last.getValue())
            .ifPresent(value -> values.add(new Value(report, value, end)));
      }
    }
    return values;
  }

  private boolean isBad(Instant time) {
    return station.rules.stream()
        .filter(rule -> rule.effect == Effect.BAD || rule.effect == Effect.GOOD)
        .filter(rule -> rule.covers(variable, time))
        .reduce((earlier, later) -> later)
        .filter(rule -> rule.effect == Effect.BAD)
        .isPresent();
  }

  private Optional<Double> review(Instant time, Sent sent) {
    double value = sent.value;
    boolean passes =
        variable.min <= value
            && value <= variable.max
            && (!sent.isRejected || conventions.contains(Convention.KEEPS_REJECTED));
    for (Rule rule : station.rules) {
      if (rule.covers(variable, time)) {
        switch (rule.effect) {
          case BAD -> passes = false;
          case GOOD -> passes = true;
          case OFFSET -> value += rule.amount;
          case GAIN -> value *= rule.amount;
        }
      }
    }
    return passes ? Optional.of(value) : Optional.empty();
  }

  private Map<String, Double> byTime(Stream<Value> values) {
    var result = new TreeMap<String, Double>();
    values.forEach(one -> result.put(one.time.toString(), shown(one.value)));
    return result;
  }

  private Map<String, Double> byDay(List<Value> all) {
    var result = new TreeMap<String, Double>();
    for (LocalDate day : question.from.datesUntil(question.to).toList()) {
      List<Value> values =
          all.stream()
              .filter(one -> date(withinDay(variable, one.time)).equals(day))
              .filter(one -> !hasThreshold() || one.value > question.threshold)
              .toList();
      if (!values.isEmpty()) {
        boolean isHeldMean = station.holds && question.kind == Kind.MEAN;
        result.put(day.toString(), isHeldMean ? shown(heldMean(all, day)) : statistic(values));
      }
    }
    return result;
  }

  /** Each value counts for the time that it held on a day, whenever it was reported. */
  private double heldMean(List<Value> all, LocalDate day) {
    Instant start = day.atStartOfDay(zone).toInstant();
    Instant end = day.plusDays(1).atStartOfDay(zone).toInstant();
    double sum = 0;
    double total = 0;
    for (Value one : all) {
      Instant from = Collections.max(List.of(one.time, start));
      Instant to = Collections.min(List.of(one.until, end));
      double seconds = (double) Math.max(0, Duration.between(from, to).toSeconds());
      sum += one.value * seconds;
      total += seconds;
    }
    return sum / total;
  }

  private double statistic(List<Value> values) {
    var numbers = values.stream().mapToDouble(Value::value).summaryStatistics();
    return switch (question.kind) {
      case MIN -> shown(numbers.getMin());
      case MAX -> shown(numbers.getMax());
      case MEAN -> shown(numbers.getAverage());
      case TOTAL -> numbers.getSum();
      case DAY_ABOVE -> 1;
      default -> values.size();
    };
  }

  private boolean hasThreshold() {
    return question.kind == Kind.COUNT_ABOVE || question.kind == Kind.DAY_ABOVE;
  }

  /** An amount is stamped at the end of its hour, so that of midnight is of the day before. */
  private static Instant withinDay(Variable variable, Instant time) {
    return variable == Variable.RAIN ? time.minusSeconds(1) : time;
  }

  private LocalDate date(Instant time) {
    return LocalDate.ofInstant(time, zone);
  }

  private boolean isAsked(LocalDate day) {
    return !day.isBefore(question.from) && day.isBefore(question.to);
  }

  private Duration distance(Value value) {
    return Duration.between(value.time, question.moment).abs();
  }

  private double shown(double value) {
    boolean isFahrenheit =
        variable == Variable.TEMPERATURE
            && station.isFahrenheit
            && !conventions.contains(Convention.CELSIUS);
    return isFahrenheit ? value * 1.8 + 32 : value;
  }
}
