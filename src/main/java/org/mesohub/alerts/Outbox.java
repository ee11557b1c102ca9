package org.mesohub.alerts;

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
import org.mesohub.config.AlertSettings.Rule;
import org.mesohub.proto.internal.v1.AlertMessage;

/**
 * Schedules deliveries: one at a time and in order for each destination, with exponential back-off.
 * Pure; all times are microseconds.
 */
final class Outbox {
  static final int MESSAGES_MAX = 200;
  static final long AGE_MAX = DAYS.toMicros(3);

  private static final int STATIONS_MAX = 4 * AlertLedger.LISTED_MAX;
  private static final long BACK_OFF_MIN = SECONDS.toMicros(2);
  private static final long BACK_OFF_MAX = MINUTES.toMicros(1);

  /** One request, or one mail to all its recipients. */
  record Attempt(AlertMessage message, List<Destination> destinations) {}

  /**
   * @param failure empty if the message was accepted
   */
  private record Outcome(AlertMessage message, String failure) {}

  private record BackOff(long length, long until) {}

  private final Set<Destination> inFlight = new HashSet<>();
  private final Map<Destination, BackOff> backOffs = new HashMap<>();

  /** Outcomes that may not be stored yet; their destinations wait for that. */
  private final Map<Destination, Outcome> outcomes = new HashMap<>();

  /** The attempts to start now, for stored ledgers. */
  List<Attempt> start(Map<Rule, AlertLedger> ledgers, long elapsed) {
    var oldest = new LinkedHashMap<Destination, AlertMessage>();
    ledgers.forEach(
        (rule, ledger) -> {
          for (Destination to : Destination.of(rule)) {
            pending(ledger, to).stream()
                .findFirst()
                .ifPresent(
                    first ->
                        oldest.merge(to, first, (a, b) -> b.getTimeUs() < a.getTimeUs() ? b : a));
          }
        });
    var attempts = new LinkedHashMap<String, Attempt>();
    oldest.forEach(
        (to, message) -> {
          BackOff backOff = backOffs.get(to);
          if ((backOff == null || backOff.until() <= elapsed)
              && !outcomes.containsKey(to)
              && inFlight.add(to)) {
            attempts
                .computeIfAbsent(
                    to.channel() + message.getId(), key -> new Attempt(message, new ArrayList<>()))
                .destinations()
                .add(to);
          }
        });
    return List.copyOf(attempts.values());
  }

  /**
   * Notes the end of an attempt.
   *
   * @param failure empty if the message was accepted
   */
  void finish(AlertMessage message, Destination to, String failure, long elapsed) {
    inFlight.remove(to);
    outcomes.put(to, new Outcome(message, failure));
    BackOff before = backOffs.remove(to);
    if (!failure.isEmpty()) {
      long length = before == null ? BACK_OFF_MIN : Math.min(BACK_OFF_MAX, 2 * before.length());
      backOffs.put(to, new BackOff(length, elapsed + length));
    }
  }

  /** A ledger with the outcomes, and without the messages that every destination has accepted. */
  AlertLedger apply(Rule rule, AlertLedger ledger) {
    List<Destination> destinations = Destination.of(rule);
    var left = new ArrayList<AlertMessage>();
    for (AlertMessage message : ledger.outbox()) {
      AlertMessage next = message;
      for (Destination to : destinations) {
        Outcome outcome = outcomes.get(to);
        if (outcome != null && outcome.message().getId().equals(message.getId())) {
          next =
              outcome.failure().isEmpty()
                  ? next.toBuilder().addAccepted(to.key()).removeFailures(to.key()).build()
                  : next.toBuilder().putFailures(to.key(), outcome.failure()).build();
        }
      }
      if (!next.getAcceptedList()
          .containsAll(destinations.stream().map(Destination::key).toList())) {
        left.add(next);
      }
    }
    return ledger.withOutbox(left);
  }

  /** Notes that the result of {@link #apply} was stored for all but some rules. */
  void stored(Set<String> except) {
    outcomes.values().removeIf(outcome -> !except.contains(outcome.message().getAlert()));
  }

  /** Ends all back-offs, as the settings of a destination may have been corrected. */
  void retryNow() {
    backOffs.clear();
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
