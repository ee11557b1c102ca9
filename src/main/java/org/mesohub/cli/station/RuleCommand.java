package org.mesohub.cli.station;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.RuleNames;
import picocli.CommandLine.Option;

/** What {@code flag}, {@code adjust} and {@code estimate} share: rules for some variables. */
abstract class RuleCommand extends ReviewCommand {
  @Option(
      names = {"--var", "-v"},
      paramLabel = "NAME",
      split = ",",
      description =
          "Variables, named as in get; one level or sensor as air_temperature@2#1. flag also takes"
              + " all. Repeatable or comma-separated.")
  List<String> variables = new ArrayList<>();

  /**
   * @param kind the name of the command, and of its edits
   * @param effectOptions the options that say what a new rule does, separated by blanks
   */
  RuleCommand(Console console, String kind, String effectOptions) {
    super(console, kind, "--var " + effectOptions);
  }

  /** The new rule for a variable. Throws {@link CliException}. */
  abstract Change.Rule rule(String variable, TimeRange period);

  /** Whether {@code --list} shows a rule of a listed variable. */
  abstract boolean isListed(Change.Rule rule);

  @Override
  boolean isListed(Edit edit) {
    return edit.change() instanceof Change.Rule rule && isListed(rule) && hasVariable(rule);
  }

  @Override
  void add() {
    List<StationKey> keys = station.some();
    // The options are checked before any node is asked for a zone.
    var unused = rule("", times.outline());
    if (variables.isEmpty()) {
      throw CliException.usage("no variable given; name one, as in --var air_temperature");
    }
    if (options.reason.isBlank()) {
      throw CliException.usage("no reason given; add --reason TEXT");
    }
    var edits = new ArrayList<Edit>();
    var zones = new HashSet<ZoneId>();
    for (StationKey key : keys) {
      times.resolveAsLocal(console, options.connection, key);
      TimeRange period = times.period();
      zones.add(times.zone());
      // The node decides whose days lie between two instants.
      String days =
          times.isLocal() && Assignment.isWholeDays(period, times.zone())
              ? zoneId(times.zone())
              : "";
      variables.forEach(name ->
          edits.add(
              new Edit(key, period, rule(name, period).inDaysOf(days), options.reason)
                  .marked(options.isPublic)));
    }
    try (EditRun run =
        options.connect(console, zones.size() == 1 ? times.zone() : ZoneOffset.UTC)) {
      run.commit(edits, "mesohub " + kind + " --withdraw", edit -> CoveredValues.report(run, edit));
    }
  }

  boolean hasVariable(Change.Rule rule) {
    Target target = Objects.requireNonNull(Target.parse(rule.variable()));
    return variables.isEmpty()
        || variables.stream()
            .flatMap(name -> RuleNames.resolve(name).stream())
            .anyMatch(target::overlaps);
  }
}
