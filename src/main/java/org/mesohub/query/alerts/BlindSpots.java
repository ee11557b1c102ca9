package org.mesohub.query.alerts;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.mesohub.api.Alerts.Evaluation;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.api.config.Units;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.query.alerts.Readings.Reading;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.ConditionProbe;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.State;

/** Explains what a rule cannot observe, so that its quiet is not mistaken for good news. Pure. */
final class BlindSpots {
  private static final int NAMES_MAX = 10;

  private BlindSpots() {}

  /**
   * @param unmatched the rule's networks and stations that select nothing
   */
  static Evaluation of(
      Rule rule, Set<StationKey> firing, RuleMachine.Facts facts, List<String> unmatched) {
    List<Health> covered =
        facts.stations().stream().filter(one -> facts.covered().test(one.station())).toList();
    List<StationKey> blind =
        covered.stream()
            .filter(one -> !isObserved(rule, one, firing, facts))
            .map(Health::station)
            .toList();
    boolean idle = blind.size() == covered.size();
    var warnings = new ArrayList<>(rule.warnings().stream().map(Notice::warning).toList());
    if (!facts.down().isEmpty()) {
      warnings.add(ChangeCode.ALERT_LACKS_PEERS.of(String.join(", ", facts.down())));
    } else if (!unmatched.isEmpty()) {
      boolean shared = unmatched.stream().anyMatch(name -> name.contains("@"));
      String advice = shared ? "ask whether the partner still shares it" : "check the names";
      warnings.add(
          Notice.warning("no station with rows matches %s; %s".formatted(some(unmatched), advice)));
    } else if (covered.isEmpty()) {
      warnings.add(Notice.warning("it selects no station that has rows"));
    }
    var notes = new ArrayList<String>();
    var unexplained = new LinkedHashSet<>(blind);
    covered.stream()
        .filter(one -> facts.down().contains(one.cluster()) && one.unreadable())
        .forEach(one -> unexplained.remove(one.station()));
    if (!unexplained.isEmpty()) {
      String text =
          "%d of %d selected stations cannot fire".formatted(unexplained.size(), covered.size());
      if (idle) {
        warnings.add(Notice.warning(text + ": " + obstacle(rule)));
      } else {
        notes.add(text + " (" + some(List.copyOf(unexplained)) + "): " + obstacle(rule));
      }
    }
    long held =
        firing.stream()
            .map(facts.readings()::get)
            .filter(Objects::nonNull)
            .filter(reading -> !reading.holds() && reading.marginal())
            .count();
    Condition condition = rule.condition();
    if (held > 0 && condition != null) {
      notes.add(
          "%d of %d firing stations no longer meet the condition, and resolve after %s of such values%s"
              .formatted(
                  held,
                  firing.size(),
                  Units.formatDuration(rule.resolveAfter()),
                  rule.margin() == null
                      ? ""
                      : " or past the threshold by "
                          + (rule.margin().toPlainString() + " " + ConditionProbe.unit(condition))
                              .strip()));
    }
    return new Evaluation(
        idle ? "idle" : "ok",
        warnings,
        String.join("; ", notes),
        facts.failures(),
        covered.stream().collect(Collectors.toMap(Health::station, Health::cluster)),
        new HashSet<>(blind));
  }

  static String some(List<?> names) {
    return names.stream().limit(NAMES_MAX).map(Object::toString).collect(Collectors.joining(", "))
        + (names.size() > NAMES_MAX ? ", …" : "");
  }

  private static boolean isObserved(
      Rule rule, Health station, Set<StationKey> firing, RuleMachine.Facts facts) {
    if (rule.condition() != null) {
      Reading reading = facts.readings().get(station.station());
      return reading != null
          && (rule.lasting().isZero()
              || reading.follows()
              || reading.timeMicros() >= station.lastRowMicros())
          && Judge.isCurrent(facts.now() - station.lastRowMicros(), station)
          && State.of(facts.now() - reading.timeMicros(), reading.step(), false) != State.SILENT;
    }
    return rule.when().equals(AlertSettings.SILENT)
        ? firing.contains(station.station()) || !Judge.isArchive(rule, station, facts.now())
        : station.findings() != null && !Judge.isSilent(station, facts.now());
  }

  private static String obstacle(Rule rule) {
    Condition condition = rule.condition();
    if (condition != null && !rule.window().isZero()) {
      return "they have no current amounts, or their reports are longer than the window"
          + (Readings.sign(condition) < 0 ? " or do not cover it" : "");
    }
    return switch (rule.when()) {
      case AlertSettings.SILENT -> "their rows ended so long ago that they count as archives";
      case AlertSettings.SUSPECT -> "they are silent, or not checked yet";
      default ->
          "they have no current value of this variable in a comparable unit"
              + (rule.lasting().isZero() ? "" : ", or report it too rarely for the key 'for'");
    };
  }

  /**
   * The names in a selection that match none of the stations that it covers.
   *
   * @param ids a station's current and former ids
   */
  static List<String> unmatched(
      Selection selection, List<Health> covered, Function<StationKey, List<StationKey>> ids) {
    var networks = new TreeSet<>(selection.networks());
    var matching = new HashSet<StationSelector>();
    for (Health station : covered) {
      networks.remove(station.station().network());
      if (!selection.stations().isEmpty()) {
        for (StationKey id : ids.apply(station.station())) {
          matching.add(new StationSelector(id.network(), id.station()));
          matching.add(new StationSelector("", id.station()));
        }
      }
    }
    var names = new ArrayList<String>();
    networks.forEach(network -> names.add("network " + network));
    for (StationSelector one : selection.stations()) {
      if (StationKey.unicodeForms(one.station()).stream()
          .noneMatch(id -> matching.contains(new StationSelector(one.network(), id)))) {
        names.add(
            "station " + (one.network().isEmpty() ? "" : one.network() + "/") + one.station());
      }
    }
    return names;
  }
}
