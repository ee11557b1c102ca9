package org.mesohub.query.alerts;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.AlertMessage;
import org.mesohub.proto.internal.v1.AlertStation;
import org.mesohub.query.alerts.Transport.Result;

/**
 * Schedules deliveries: one at a time and in order for each destination, with exponential back-off.
 * Later messages pass one that was refused or keeps causing a server error, and supersede what it
 * says about their stations. Pure; all times are microseconds.
 *
 * <p>Back-offs and pauses are only in memory. A reload or a new leader ends them.
 */
final class Outbox {
  static final int MESSAGES_MAX = 200;
  static final long AGE_MAX = DAYS.toMicros(3);

  static final long REFUSED_PAUSE = MINUTES.toMicros(10);
  static final long REPEAT_PAUSE = SECONDS.toMicros(30);

  private static final String REPEAT = "repeat/";
  private static final long PASSING_PAUSE = MINUTES.toMicros(60);
  private static final int STATIONS_MAX = 4 * AlertLedger.LISTED_MAX;
  private static final long BACK_OFF_MIN = SECONDS.toMicros(2);
  private static final long BACK_OFF_MAX = MINUTES.toMicros(1);

  /** One request, or one mail to all its recipients. */
  record Attempt(AlertMessage message, List<Destination> destinations) {}

  private record Outcome(AlertMessage message, String failure) {}

  private record BackOff(long length, long until, String failure) {}

  private final Set<Destination> inFlight = new HashSet<>();
  private final Map<Destination, BackOff> backOffs = new HashMap<>();

  /** Outcomes that may not be stored yet; their destinations wait for that. */
  private final Map<Destination, Outcome> outcomes = new HashMap<>();

  /** A message that caused a server error, and so passes no other for a while. */
  private record Failed(Destination to, String id) {}

  /**
   * The destinations whose later messages are tried during the back-off, until one fails. This
   * directly follows a failure of the oldest, so the order survives an outage.
   */
  private final Set<Destination> passing = new HashSet<>();

  /**
   * The ends of pauses: of a {@link Destination#server}, a {@link Failed}, or a destination and a
   * message id.
   */
  private final Map<Object, Long> pauses = new HashMap<>();

  /** By rule, the entries that repeats use, as Alertmanager keeps only the last text. */
  private final Map<String, Map<StationKey, AlertStation>> lastEntries = new HashMap<>();

  /** The attempts to start now, for stored ledgers. */
  List<Attempt> start(Map<Rule, AlertLedger> ledgers, long elapsed) {
    pauses.values().removeIf(end -> end <= elapsed);
    lastEntries.keySet().retainAll(ledgers.keySet().stream().map(Rule::name).toList());
    var oldest = new LinkedHashMap<Destination, AlertMessage>();
    ledgers.forEach((rule, ledger) -> {
      for (Destination to : Destination.of(rule)) {
        AlertMessage next = isReady(to, elapsed) ? next(rule, ledger, to) : null;
        if (next != null) {
          oldest.merge(to, next, (a, b) -> b.getTimeUs() < a.getTimeUs() ? b : a);
        }
      }
    });
    inFlight.addAll(oldest.keySet());
    passing.retainAll(inFlight);
    var attempts = new LinkedHashMap<List<?>, Attempt>();
    oldest.forEach((to, message) ->
        attempts
            .computeIfAbsent(
                List.of(to.channel(), message), key -> new Attempt(message, new ArrayList<>()))
            .destinations()
            .add(to));
    return List.copyOf(attempts.values());
  }

  private boolean isReady(Destination to, long elapsed) {
    BackOff backOff = backOffs.get(to);
    return (backOff == null || backOff.until() <= elapsed || passing.contains(to))
        && !pauses.containsKey(to.server())
        && !outcomes.containsKey(to)
        && !inFlight.contains(to);
  }

  private @Nullable AlertMessage next(Rule rule, AlertLedger ledger, Destination to) {
    var entries = lastEntries.computeIfAbsent(rule.name(), name -> new HashMap<>());
    for (AlertMessage message : pending(ledger, to)) {
      boolean passed = passing.contains(to) && pauses.containsKey(new Failed(to, message.getId()));
      if (!passed && !pauses.containsKey(List.of(to, message.getId()))) {
        AlertMessage current = current(message, to);
        current.getStationsList().forEach(one -> entries.put(key(one), one));
        return current;
      }
    }
    entries.keySet().retainAll(ledger.firing().keySet());
    String id = REPEAT + rule.name();
    if (!to.expiresAlerts() || ledger.firing().isEmpty() || pauses.containsKey(List.of(to, id))) {
      return null;
    }
    // Its time puts a repeat behind all messages.
    var repeat = RuleMachine.message(rule, RuleMachine.FIRING, Long.MAX_VALUE).setId(id);
    for (StationKey key : ledger.firing().keySet()) {
      var bare = AlertLedger.entry(key, 0).setCluster(PeerOutages.isPeer(key) ? key.station() : "");
      repeat.addStations(entries.getOrDefault(key, bare.setDetail("still firing").build()));
    }
    return repeat.putFailures(to.key(), failure(ledger, to)).build();
  }

  /** A message without the entries that are superseded at a destination. */
  private static AlertMessage current(AlertMessage message, Destination to) {
    var left = new ArrayList<>(message.getStationsList());
    left.removeIf(one -> one.getSupersededList().contains(to.key()));
    int count = left.isEmpty() ? 0 : message.getCount() - message.getStationsCount() + left.size();
    return message.toBuilder().clearStations().addAllStations(left).setCount(count).build();
  }

  private static StationKey key(AlertStation one) {
    return one.getNetwork().isEmpty()
        ? PeerOutages.key(one.getCluster())
        : new StationKey(one.getNetwork(), one.getStation());
  }

  private static boolean isServerError(Result result) {
    return result.failure().startsWith("HTTP status 5");
  }

  /** Notes the end of an attempt. */
  void finish(AlertMessage message, Destination to, Result result, long elapsed) {
    String failure = result.failure();
    boolean repeat = message.getId().startsWith(REPEAT);
    inFlight.remove(to);
    outcomes.put(to, new Outcome(message, failure));
    pauses.merge(to.server(), elapsed + SECONDS.toMicros(result.pauseS()), Math::max);
    if (repeat || result.refused()) {
      pauses.put(List.of(to, message.getId()), elapsed + (repeat ? REPEAT_PAUSE : REFUSED_PAUSE));
    }
    if (isServerError(result)) {
      pauses.put(new Failed(to, message.getId()), elapsed + PASSING_PAUSE);
    }
    if (passing.contains(to)) {
      if (!failure.isEmpty()) {
        passing.remove(to);
      }
      return;
    }
    BackOff before = backOffs.remove(to);
    if (!failure.isEmpty() && (repeat || !result.refused())) {
      long length = before == null ? BACK_OFF_MIN : Math.min(BACK_OFF_MAX, 2 * before.length());
      backOffs.put(to, new BackOff(length, elapsed + length, failure));
      if (isServerError(result) && length == BACK_OFF_MAX) {
        passing.add(to);
      }
    }
  }

  /**
   * Why a rule's messages wait, even if the attempt was another rule's; empty if nothing failed.
   */
  String failure(AlertLedger ledger, Destination to) {
    List<AlertMessage> pending = pending(ledger, to);
    BackOff backOff = backOffs.get(to);
    if (backOff != null
        && (!pending.isEmpty() || (to.expiresAlerts() && !ledger.firing().isEmpty()))) {
      return backOff.failure();
    }
    return pending.isEmpty() ? "" : pending.get(0).getFailuresOrDefault(to.key(), "");
  }

  /**
   * A ledger with the outcomes, and without the messages that every destination has accepted.
   *
   * @param overtaken receives the id of a message when it first loses a station to a later one
   */
  AlertLedger apply(Rule rule, AlertLedger ledger, Set<String> overtaken) {
    var left = new ArrayList<>(ledger.outbox());
    List<String> ids = left.stream().map(AlertMessage::getId).toList();
    for (Destination to : Destination.of(rule)) {
      Outcome outcome = outcomes.get(to);
      if (outcome == null || !ids.contains(outcome.message().getId())) {
        continue;
      }
      int at = ids.indexOf(outcome.message().getId());
      AlertMessage.Builder sent = left.get(at).toBuilder();
      if (outcome.failure().isEmpty()) {
        left.set(at, sent.addAccepted(to.key()).removeFailures(to.key()).build());
        left.subList(0, at).replaceAll(earlier -> superseded(earlier, outcome.message(), to));
      } else {
        left.set(at, sent.putFailures(to.key(), outcome.failure()).build());
      }
    }
    left.stream().filter(Outbox::isOvertaken).forEach(one -> overtaken.add(one.getId()));
    ledger.outbox().stream()
        .filter(Outbox::isOvertaken)
        .forEach(one -> overtaken.remove(one.getId()));
    List<String> keys = Destination.of(rule).stream().map(Destination::key).toList();
    left.removeIf(message -> message.getAcceptedList().containsAll(keys));
    return ledger.withOutbox(left);
  }

  private static boolean isOvertaken(AlertMessage message) {
    return message.getStationsList().stream().anyMatch(one -> one.getSupersededCount() > 0);
  }

  /** Marks the entries that a later message has outdated. With none left, a message is done. */
  private static AlertMessage superseded(AlertMessage earlier, AlertMessage later, Destination to) {
    if (earlier.getAcceptedList().contains(to.key())) {
      return earlier;
    }
    var stations = new HashSet<>(later.getStationsList().stream().map(Outbox::key).toList());
    boolean unlisted = later.getCount() > later.getStationsCount();
    AlertMessage.Builder next = earlier.toBuilder();
    for (AlertStation.Builder one : next.getStationsBuilderList()) {
      if ((unlisted || stations.contains(key(one.build())))
          && !one.getSupersededList().contains(to.key())) {
        one.addSuperseded(to.key());
      }
    }
    return (current(next.build(), to).getCount() == 0 ? next.addAccepted(to.key()) : next).build();
  }

  /** Notes that the result of {@link #apply} was stored for all but some rules. */
  void stored(Set<String> except) {
    outcomes.values().removeIf(outcome -> !except.contains(outcome.message().getAlert()));
  }

  /** Ends all back-offs, as the settings of a destination may have been corrected. */
  void retryNow() {
    backOffs.clear();
    pauses.clear();
  }

  /** A ledger without the oldest messages that exceed a limit. */
  static AlertLedger bounded(AlertLedger ledger, long now) {
    List<AlertMessage> left = ledger.outbox();
    while (!left.isEmpty()
        && (left.size() > MESSAGES_MAX
            || left.stream().mapToInt(AlertMessage::getStationsCount).sum() > STATIONS_MAX
            || now - left.get(0).getTimeUs() > AGE_MAX)) {
      left = List.copyOf(left.subList(1, left.size()));
    }
    return ledger.withOutbox(left);
  }

  static List<AlertMessage> pending(AlertLedger ledger, Destination to) {
    return ledger.outbox().stream()
        .filter(message -> !message.getAcceptedList().contains(to.key()))
        .toList();
  }
}
