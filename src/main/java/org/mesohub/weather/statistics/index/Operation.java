package org.mesohub.weather.statistics.index;

import java.util.List;
import java.util.Locale;
import java.util.function.DoubleBinaryOperator;
import java.util.function.ToDoubleBiFunction;
import org.mesohub.weather.statistics.time.Micros;

/** What an index does with the days of a period. A missing day meets no criterion. */
enum Operation {
  COUNT(Result.DAYS, (in, days) -> in.fold(days, 0, Double::sum, in.hits)),
  PERCENT(
      Result.PERCENT,
      (in, days) ->
          100 * in.fold(days, 0, Double::sum, in.hits) / (days.length() - in.hits.missing(days))),
  SUM(Result.VALUE, (in, days) -> in.fold(days, in.longTotal(days), Double::sum, in.values)),
  MEAN(Result.VALUE, Operation::mean),
  MAX(Result.VALUE, (in, days) -> in.fold(days, Double.NaN, Operation::greater, in.values)),
  MIN(Result.VALUE, (in, days) -> in.fold(days, Double.NaN, Operation::less, in.values)),
  /** The greatest total of some days that end in the period. */
  WINDOW(Result.VALUE, Operation::window),
  /** The longest run within the period. */
  RUN(Result.DAYS, (in, days) -> in.longestRun(days).length()),
  /** As {@link #RUN}, but a year has the runs that end in it, whenever they began. */
  SPELL(Result.DAYS, Operation::spell),
  /** The last day of that spell. */
  SPELL_END(Result.DATE, Operation::spellEnd),
  /** The days in runs of at least some days. */
  SPELLS(Result.DAYS, Operation::spells),
  /**
   * From the first run of some days in the first half of a year to the first opposite one later.
   */
  SEASON(Result.DAYS, Operation::season),
  FIRST(Result.DATE, (in, days) -> in.first(days)),
  LAST(Result.DATE, (in, days) -> in.last(days)),
  /** As {@link #FIRST}, but in a northern calendar year from July. */
  FIRST_AUTUMN(Result.DATE, (in, days) -> in.first(in.half(days, true))),
  /** As {@link #LAST}, but in a northern calendar year until June. */
  LAST_SPRING(Result.DATE, (in, days) -> in.last(in.half(days, false)));

  /** What its results are. */
  enum Result {
    /** In the element's unit. */
    VALUE,
    DAYS,
    PERCENT,
    /** A day since 1970, or {@link IndexColumn#NEVER}. */
    DATE
  }

  /**
   * The days of one index at one station.
   *
   * @param hits from {@link Criterion#hits}
   * @param isYearly whether the periods are whole years
   */
  record Input(Index index, Daily values, Daily hits, boolean isYearly, boolean isSouthern) {
    /** The amounts of several days in a total, as in statistics, or wholly in a window. */
    List<Daily.LongAmount> longAmounts(Span days) {
      if (values.longAmounts.isEmpty() || days.length() < 2 || !index.takesLongAmounts()) {
        return List.of();
      }
      // A share of a divided report may be dated a day beside the days of the whole.
      int margin = index.operation() == WINDOW ? 1 : 0;
      return values.longAmounts.subMap(days.from() - margin, days.to() + margin).values().stream()
          .filter(one ->
              index.operation() == WINDOW
                  ? one.days().length() <= index.days() && days.contains(one.days())
                  : one.micros() <= days.length() * Micros.DAY * 3 / 2)
          .toList();
    }

    double longTotal(Span days) {
      Criterion wet = index.criterion();
      double total = 0;
      for (Daily.LongAmount one : longAmounts(days)) {
        total += wet == null || wet.holds(one.value(), wet.threshold()) ? one.value() : 0;
      }
      return total;
    }

    boolean meets(int day) {
      return hits.get(day) > 0;
    }

    /** Over the days that meet the criterion. */
    double fold(Span days, double start, DoubleBinaryOperator step, Daily of) {
      double result = start;
      for (int day = days.from(); day < days.to(); day++) {
        if (meets(day)) {
          result = step.applyAsDouble(result, of.get(day));
        }
      }
      return result;
    }

    /** The first of the longest; empty if no day meets the criterion. */
    Span longestRun(Span days) {
      int longest = 0;
      int end = days.from();
      for (int day = days.from(), run = 0; day < days.to(); day++) {
        run = meets(day) ? run + 1 : 0;
        if (run > longest) {
          longest = run;
          end = day + 1;
        }
      }
      return new Span(end - longest, end);
    }

    /** With the start of the run that reaches into a year, and without the one that leaves it. */
    Span ofEndedRuns(Span days) {
      int from = days.from();
      int to = days.to();
      while (isYearly && meets(from) && meets(from - 1)) {
        from--;
      }
      while (isYearly && to > from && meets(to) && meets(to - 1)) {
        to--;
      }
      return new Span(from, to);
    }

    double first(Span days) {
      for (int day = days.from(); day < days.to(); day++) {
        if (meets(day)) {
          return day;
        }
      }
      return IndexColumn.NEVER;
    }

    double last(Span days) {
      for (int day = days.to() - 1; day >= days.from(); day--) {
        if (meets(day)) {
          return day;
        }
      }
      return IndexColumn.NEVER;
    }

    Span half(Span days, boolean second) {
      if (isSouthern || !days.isCalendarYear()) {
        return days;
      }
      return second ? new Span(middle(days), days.to()) : new Span(days.from(), middle(days));
    }
  }

  final Result result;

  @SuppressWarnings("ImmutableEnumChecker") // a function without state
  private final ToDoubleBiFunction<Input, Span> formula;

  Operation(Result result, ToDoubleBiFunction<Input, Span> formula) {
    this.result = result;
    this.formula = formula;
  }

  /** As requests write it. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether a number of days follows its word, as in window5. */
  boolean takesDays() {
    return this == WINDOW || this == SPELLS || this == SEASON;
  }

  /**
   * Whether days whose value is only a lower (1) or an upper (-1) bound give a bound of its result.
   */
  boolean takes(int bound) {
    return switch (this) {
      case MEAN, PERCENT, SEASON -> false;
      case MAX -> bound > 0;
      case MIN -> bound < 0;
      default -> bound != 0;
    };
  }

  boolean dependsOnHemisphere() {
    return this == SEASON || this == FIRST_AUTUMN || this == LAST_SPRING;
  }

  /** The days that stand for a period: the southern growing season of a year starts in its July. */
  Span days(Input input, Span period) {
    return this == SEASON && input.isSouthern && period.isCalendarYear()
        ? period.plusMonths(6)
        : period;
  }

  /** The days whose values may enter the result of a period. */
  Span reach(Input input, Span period) {
    return switch (this) {
      case WINDOW -> new Span(period.from() - input.index.days() + 1, period.to());
      case SPELL, SPELL_END -> new Span(input.ofEndedRuns(period).from(), period.to());
      default -> period;
    };
  }

  /** Whatever days are missing. */
  double apply(Input input, Span days) {
    return formula.applyAsDouble(input, days);
  }

  private static double greater(double known, double value) {
    return known >= value ? known : value;
  }

  private static double less(double known, double value) {
    return known <= value ? known : value;
  }

  /** The mean amount of no day is zero, as ETCCDI's SDII has it. */
  private static double mean(Input in, Span days) {
    double count = COUNT.apply(in, days);
    return count == 0 && in.index.element().kind() == Element.Kind.AMOUNT
        ? 0
        : SUM.apply(in, days) / count;
  }

  private static double window(Input in, Span days) {
    double greatest = 0;
    double sum = 0;
    int length = in.index.days();
    for (int day = days.from() - length + 1; day < days.to(); day++) {
      sum += in.meets(day) ? in.values.get(day) : 0;
      if (day >= days.from()) {
        greatest = Math.max(greatest, sum + in.longTotal(new Span(day - length + 1, day + 1)));
        sum -= in.meets(day - length + 1) ? in.values.get(day - length + 1) : 0;
      }
    }
    return greatest;
  }

  /** Unknown for a year that lies within one spell. */
  private static double spell(Input in, Span days) {
    Span ended = in.ofEndedRuns(days);
    return ended.length() == 0 ? Double.NaN : in.longestRun(ended).length();
  }

  private static double spellEnd(Input in, Span days) {
    Span ended = in.ofEndedRuns(days);
    if (ended.length() == 0) {
      return Double.NaN;
    }
    Span longest = in.longestRun(ended);
    return longest.length() == 0 ? IndexColumn.NEVER : longest.to() - 1;
  }

  private static double spells(Input in, Span days) {
    int total = 0;
    int least = in.index.days();
    for (int day = days.from(), run = 0; day < days.to(); day++) {
      run = in.meets(day) ? run + 1 : 0;
      total += run < least ? 0 : run == least ? run : 1;
    }
    return total;
  }

  private static double season(Input in, Span days) {
    int least = in.index.days();
    int start = days.from();
    int run = 0;
    for (; start < middle(days) && run < least; start++) {
      run = in.meets(start) ? run + 1 : 0;
    }
    if (run < least) {
      return 0;
    }
    int end = middle(days);
    for (run = 0; end < days.to() && run < least; end++) {
      run = in.index.opposes(in.values.get(end)) ? run + 1 : 0;
    }
    return (run < least ? end : end - least) - (start - least);
  }

  private static int middle(Span year) {
    return (int) year.first().plusMonths(6).toEpochDay();
  }
}
