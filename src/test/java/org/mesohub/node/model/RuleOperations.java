package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.model.oracle.Variable.DIRECTION;
import static org.mesohub.node.model.oracle.Variable.GAUGE;
import static org.mesohub.node.model.oracle.Variable.HUMIDITY;
import static org.mesohub.node.model.oracle.Variable.SPEED;
import static org.mesohub.node.model.oracle.Variable.TEMPERATURE;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.model.oracle.Oracle;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Rule;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.Station;
import org.mesohub.node.model.oracle.Variable;
import org.mesohub.node.model.oracle.View;
import org.mesohub.node.model.oracle.World;

/** Flags, adjustments and estimates. */
final class RuleOperations {
  private RuleOperations() {}

  static Operation.@Nullable Action flag(Step step, Oracle oracle) {
    boolean all = step.text("of").equals("all");
    Rule.Kind grade = Rule.Kind.valueOf(step.text("as").toUpperCase(Locale.ROOT));
    var rule =
        new Rule(grade, all ? Variable.MEASURED : variable(step).withExtremes(), step.span(), 0);
    return add(
        step,
        oracle,
        rule,
        "flag -v " + (all ? "all" : variable(step).id) + " --as " + step.text("as"));
  }

  /**
   * The amounts are exact in binary, put no value but a calm out of range, and never turn one drawn
   * value into another, which a put would refuse as a download.
   */
  static Operation.@Nullable Action adjust(Step step, Oracle oracle) {
    double offset = (step.number() % 2 == 0 ? 0.25 : -0.25) * (1 + step.number() % 3) + 1 / 64.0;
    return switch (variable(step)) {
      case GAUGE -> adjust(step, oracle, Rule.Kind.GAIN, offset > 0 ? 1.25 : 0.5, "");
      case DIRECTION -> adjust(step, oracle, Rule.Kind.ROTATE, step.number() + 0.125, "");
      case SPEED -> adjust(step, oracle, Rule.Kind.OFFSET, offset, "m/s");
      case HUMIDITY -> adjust(step, oracle, Rule.Kind.OFFSET, Math.signum(offset) * 0.75, "%");
      case TEMPERATURE -> adjust(step, oracle, Rule.Kind.OFFSET, 4 * offset, "Cel");
      default -> throw new IllegalArgumentException("no adjustment is defined for " + step);
    };
  }

  /** The offset of each slot is exact in binary, and in the digits to which a drift is rounded. */
  static Operation.@Nullable Action drift(Step step, Oracle oracle) {
    Span span = step.span();
    double start = 1 / 16.0 + step.number() % 3;
    var rule = new Rule(Rule.Kind.OFFSET, TEMPERATURE.withExtremes(), span, start, -0.125);
    double end = start + rule.slope() * (span.to() - span.from());
    // A bound at midnight would make it a rule of days, and one beside it would tilt the line.
    return span.from() % Span.SLOTS_PER_DAY == 0 && span.to() % Span.SLOTS_PER_DAY == 0
        ? null
        : add(
            step,
            oracle,
            rule,
            "adjust -v air_temperature --offset=%sCel --offset-end=%sCel".formatted(start, end),
            step.period());
  }

  /** Replaces the first humidity of the step's span. */
  static Operation.@Nullable Action estimate(Step step, Oracle oracle) {
    int slot =
        oracle.station(step.id()).rows().stream()
            .filter(
                row -> step.span().contains(row.slot()) && row.raw().containsKey(Variable.HUMIDITY))
            .mapToInt(Row::slot)
            .findFirst()
            .orElse(-1);
    double value = 30.25 + step.number() % 60;
    var rule =
        new Rule(Rule.Kind.ESTIMATE, List.of(Variable.HUMIDITY), new Span(slot, slot + 1), value);
    return slot < 0
        ? null
        : add(
            step,
            oracle,
            rule,
            "estimate -v relative_humidity --value=" + value + "%",
            " --at " + Span.time(slot));
  }

  /**
   * Repeats a new adjustment at another cluster, where it must count once, and withdraws it there.
   */
  static Operation.@Nullable Action adjustTwice(Step step, Oracle oracle) {
    Operation.Action atOwner =
        step.organisation().equals(World.OWNER) ? adjust(step, oracle) : null;
    if (atOwner == null) {
      return null;
    }
    return clusters -> {
      atOwner.run(clusters);
      clusters.settle();
      String cluster = step.text("at");
      List<String> twins = clusters.repeatLastCommand(cluster);
      new Inquiry(View.complete(oracle.stations()), Filter.ALL, clusters.client(cluster, false))
          .verify("grpc-rows", GrpcQuestions::rows, clusters.tally());
      twins.forEach(id -> clusters.run(cluster, "adjust --withdraw " + id).succeeded());
    };
  }

  /** Puts a download of adjusted temperatures, which must be refused. */
  static Operation.@Nullable Action putBack(Step step, Oracle oracle) {
    var filter = Filter.station(step.id(), step.span());
    List<Row> rows = filter.rows(oracle.station(step.id()));
    if (rows.isEmpty()
        || rows.stream()
            .anyMatch(row ->
                !row.good().containsKey(TEMPERATURE)
                    || Objects.equals(row.raw().get(TEMPERATURE), row.good().get(TEMPERATURE)))) {
      return null;
    }
    return clusters -> {
      String url =
          "/erddap/tabledap/observations.csv?network,station,time,air_temperature"
              + filter.constraints();
      Path file = clusters.file(step, clusters.client(step.organisation(), false).get(url));
      assertThat(clusters.refused(step, "put " + file)).contains("adjusted");
    };
  }

  private static Operation.@Nullable Action adjust(
      Step step, Oracle oracle, Rule.Kind kind, double amount, String unit) {
    var rule = new Rule(kind, variable(step).withExtremes(), step.span(), amount);
    String option = kind.name().toLowerCase(Locale.ROOT);
    return add(
        step,
        oracle,
        rule,
        "adjust -v %s --%s=%s%s".formatted(variable(step).id, option, amount, unit));
  }

  private static Operation.@Nullable Action add(
      Step step, Oracle oracle, Rule rule, String command) {
    return add(step, oracle, rule, command, step.periodOfRows());
  }

  private static Operation.@Nullable Action add(
      Step step, Oracle oracle, Rule rule, String command, String times) {
    Station station = oracle.station(step.id());
    return station.has(rule)
        ? null
        : Edits.command(
            step,
            oracle,
            command + " --reason test -s " + step.id() + times,
            register -> register.add(rule, station));
  }

  private static Variable variable(Step step) {
    return Variable.valueOf(step.text("of").toUpperCase(Locale.ROOT));
  }
}
