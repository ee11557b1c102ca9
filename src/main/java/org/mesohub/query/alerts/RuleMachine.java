package org.mesohub.query.alerts;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.observation.Column;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.AlertMessage;
import org.mesohub.proto.internal.v1.AlertProgress;
import org.mesohub.proto.internal.v1.AlertStation;
import org.mesohub.query.alerts.Judge.Change;
import org.mesohub.query.alerts.Readings.Reading;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.ConditionProbe;
import org.mesohub.weather.overview.Health;

/**
 * The state machine of one rule. Pure; all times are microseconds.
 *
 * <pre>
 *   ok ──► candidate ──► firing ──► candidate ──► ok
 *    ▲─────────┘            ▲───────────┘           (the reason has passed)
 * </pre>
 *
 * Candidates wait in memory for others to join their message. A transition and its message enter
 * the {@link AlertLedger} together, so a step whose ledger was not stored is simply taken again.
 * With a new leader the wait of the candidates starts again, as does the {@code for} of a {@code
 * suspect} rule.
 */
final class RuleMachine {
  static final String FIRING = "firing";
  static final String RESOLVED = "resolved";

  private static final String VANISHED =
      "renamed, retired, deleted or no longer shared; the condition may still hold";

  /** The pause after the last candidate that ends a batch; it grows with the batch's duration. */
  static final long PAUSE_MIN = SECONDS.toMicros(8);

  private static final long PAUSE_MAX = MINUTES.toMicros(1);
  private static final long BATCH_MAX = MINUTES.toMicros(5);
  private static final long SILENT_BATCH_MAX = MINUTES.toMicros(15);

  /** How often the progress is stored while there is no message. */
  private static final long CHECKPOINT = MINUTES.toMicros(5);

  /**
   * What a step observes.
   *
   * @param now the clock
   * @param elapsed a time that never steps back, for delays
   * @param stations all within the scope of the rule
   * @param covered whether the rule selects a station
   * @param currentId the id of a station that may have been renamed
   * @param withdrawn the stations of {@link #starts} that have no valid value left that meets the
   *     condition
   * @param failures the stations whose values are unknown, with the causes
   * @param down the peers that concern the rule and do not respond
   * @param announces whether this rule is the one that reports such a peer to its destinations
   */
  record Facts(
      long now,
      long elapsed,
      Judge.Outage outage,
      List<Health> stations,
      Predicate<StationKey> covered,
      UnaryOperator<StationKey> currentId,
      Map<StationKey, Reading> readings,
      Set<StationKey> withdrawn,
      SortedMap<StationKey, String> failures,
      Set<String> down,
      Predicate<String> announces) {}

  /**
   * @param dueAt in elapsed time
   */
  private record Candidate(long dueAt, Change change) {
    boolean fires() {
      return change.fires();
    }
  }

  private final String cluster;
  private final Judge judge = new Judge();
  private final PeerOutages peers = new PeerOutages();
  private Map<StationKey, Candidate> candidates = new HashMap<>();
  private String judgedBy = "";
  private Progress progress = new Progress(0, Map.of());

  /** The stored progress that {@link #progress} continues. */
  private @Nullable AlertProgress checkpoint;

  /** The stations that were seen in this cluster's own networks, whose renames are followed. */
  private final Set<StationKey> own = new HashSet<>();

  RuleMachine(String cluster) {
    this.cluster = cluster;
  }

  /** Begins a step: what its readings must be taken from. */
  Readings.Position position(
      Rule rule,
      AlertLedger stored,
      List<Health> stations,
      UnaryOperator<StationKey> currentId,
      long now) {
    if (!stored.progress().equals(checkpoint)) {
      checkpoint = stored.progress();
      progress = Progress.of(stored, stations, now);
    }
    if (!judgedBy.isEmpty() && !judgedBy.equals(rule.when())) {
      progress = Progress.fresh(stations, now);
    }
    progress = progress.renamed(stations, currentId);
    return new Readings.Position(
        rule, progress, renamed(stored, currentId).firingStations().keySet(), now);
  }

  /** The next ledger, which is equal to {@code stored} unless something must be stored. */
  AlertLedger step(Rule rule, AlertLedger stored, Facts facts) {
    if (!judgedBy.equals(rule.when())) {
      judgedBy = rule.when();
      candidates.clear();
    }
    AlertLedger ledger = peers.step(cluster, rule, renamed(stored, facts.currentId()), facts);
    if (!ledger.subject().equals(subject(rule)) && !ledger.firingStations().isEmpty()) {
      var ended = new TreeMap<StationKey, Candidate>();
      ledger
          .firingStations()
          .keySet()
          .forEach(key -> ended.put(key, ended(key, 0, "the rule was changed")));
      return announce(rule, ledger, false, ended, facts.now());
    }
    var suspects = new ReportedSuspects(ledger, facts.currentId());
    candidates = candidates(rule, ledger.firingStations(), suspects, facts);
    if (rule.condition() != null) {
      progress = progress.after(facts, ledger.firing().keySet());
    }
    var reported = new HashMap<StationKey, Long>();
    for (boolean fires : new boolean[] {false, true}) {
      var due = new TreeMap<>(candidates);
      due.values().removeIf(one -> one.fires() != fires || one.dueAt() > facts.elapsed());
      if (!due.isEmpty() && isComplete(rule, fires, due, ledger, facts)) {
        ledger = announce(rule, ledger, fires, due, facts.now());
        due.forEach((key, one) -> reported.put(key, one.change().entry().getTimeUs()));
      }
    }
    reported.values().removeIf(time -> time == 0); // an alert that ended without a value
    if (rule.when().equals(AlertSettings.SUSPECT) && !reported.isEmpty()) {
      facts.stations().stream()
          .filter(one -> reported.containsKey(one.station()))
          .forEach(suspects::add);
      return ledger.withProgress(suspects.toProto());
    }
    boolean stores =
        ledger.sequence() != stored.sequence()
            || Math.abs(facts.now() - stored.progress().getTimeUs()) >= CHECKPOINT;
    return rule.condition() != null && stores
        ? ledger.withProgress(progress.toProto(reported))
        : ledger;
  }

  /** The start of each alert that is firing or waits for its message, by current id. */
  Map<StationKey, Long> starts(AlertLedger ledger, UnaryOperator<StationKey> currentId) {
    var starts = renamed(ledger, currentId).firingStations();
    candidates.forEach((key, one) -> {
      if (one.fires()) {
        starts.putIfAbsent(key, one.change().since());
      }
    });
    return starts;
  }

  static String subject(Rule rule) {
    Condition condition = rule.condition();
    return condition == null
        ? rule.when()
        : ConditionProbe.column(condition).map(Column::variable).orElse(condition.variable());
  }

  private static AlertLedger renamed(AlertLedger ledger, UnaryOperator<StationKey> currentId) {
    if (ledger.firing().keySet().stream().allMatch(key -> currentId.apply(key).equals(key))) {
      return ledger;
    }
    var firing = new TreeMap<StationKey, Long>();
    ledger.firing().forEach((key, since) -> firing.merge(currentId.apply(key), since, Math::min));
    return ledger.withFiring(firing);
  }

  private Map<StationKey, Candidate> candidates(
      Rule rule, Map<StationKey, Long> firing, ReportedSuspects suspects, Facts facts) {
    var next = new HashMap<StationKey, Candidate>();
    var gone = new HashSet<>(firing.keySet());
    for (Health station : facts.stations()) {
      StationKey key = station.station();
      Long since = firing.get(key);
      gone.remove(key);
      if (station.cluster().isEmpty() && QualifiedName.owner(key.network()).isEmpty()) {
        own.add(key);
      }
      if (!facts.covered().test(key)) {
        if (since != null) {
          next.put(key, ended(key, facts.elapsed(), "no longer covered by the rule"));
        }
        continue;
      }
      Judge.Outage outage =
          station.cluster().isEmpty() ? facts.outage() : peers.last(station, facts);
      boolean again = rule.when().equals(AlertSettings.SUSPECT) && suspects.hasFurther(station);
      Change change =
          judge.judge(
              rule, station, facts.readings().get(key), again ? null : since, facts.now(), outage);
      Candidate before = candidates.get(key);
      if (station.inMaintenance(facts.now()) && (change == null ? since == null : change.fires())) {
        continue;
      }
      if (change != null) {
        next.put(key, new Candidate(facts.elapsed() + change.delay(), change));
      } else if (facts.withdrawn().contains(key)) {
        if (since != null) {
          next.put(key, ended(key, facts.elapsed(), "no valid value meets the condition any more"));
        }
      } else if (since == null && rule.condition() != null && before != null && before.fires()) {
        next.put(key, before); // a gust is reported even if it ends while its message waits
      }
    }
    gone.removeAll(facts.failures().keySet());
    if (!facts.down().isEmpty()) {
      gone.clear(); // they may be stations of that peer
    }
    for (StationKey key : gone) {
      next.put(
          key, ended(key, facts.elapsed(), own.contains(key) ? "retired or deleted" : VANISHED));
    }
    next.replaceAll((key, one) -> {
      Candidate before = candidates.get(key);
      return before != null && before.fires() == one.fires() && before.dueAt() < one.dueAt()
          ? new Candidate(before.dueAt(), one.change())
          : one;
    });
    return next;
  }

  private static Candidate ended(StationKey key, long dueAt, String cause) {
    return new Candidate(
        dueAt, new Change(false, 0, 0, AlertLedger.entry(key, 0).setDetail(cause).build()));
  }

  /** Whether no further station is expected to join a batch. */
  private static boolean isComplete(
      Rule rule, boolean fires, Map<StationKey, Candidate> due, AlertLedger ledger, Facts facts) {
    LongSummaryStatistics times =
        due.values().stream().mapToLong(Candidate::dueAt).summaryStatistics();
    long waited = facts.elapsed() - times.getMin();
    long pause = facts.elapsed() - times.getMax();
    if (!fires || !rule.when().equals(AlertSettings.SILENT)) {
      return waited >= BATCH_MAX
          || pause >= Math.min(PAUSE_MAX, PAUSE_MIN + times.getMax() - times.getMin());
    }
    LongSummaryStatistics reports =
        due.values().stream().mapToLong(one -> one.change().since()).summaryStatistics();
    // The wait at most doubles the time from the first station's last report to its message.
    long waitMax = Math.clamp(facts.now() - waited - reports.getMin(), PAUSE_MIN, SILENT_BATCH_MAX);
    if (waited >= waitMax) {
      return true;
    }
    // Stations that fail at one moment sent their last reports within one interval, and so have
    // been quiet for at least half as long.
    long lastReport = reports.getMax();
    long quietMin = (facts.now() - lastReport) / 2;
    long deadline = facts.now() + waitMax - waited;
    return pause >= PAUSE_MIN
        && facts.stations().stream()
            .noneMatch(other ->
                Math.abs(other.lastMicros() - lastReport)
                        <= Math.max(other.intervalMicros(), PAUSE_MAX)
                    && facts.now() - other.lastMicros() > Math.max(other.intervalMicros(), quietMin)
                    && !Judge.isSilent(rule, other, facts.now())
                    && Judge.isSilent(rule, other, deadline)
                    && !other.unreadable()
                    && !other.inMaintenance(deadline)
                    && !ledger.firing().containsKey(other.station())
                    && facts.covered().test(other.station()));
  }

  private AlertLedger announce(
      Rule rule,
      AlertLedger ledger,
      boolean fires,
      SortedMap<StationKey, Candidate> due,
      long now) {
    var firing = new TreeMap<>(ledger.firing());
    var stations = new ArrayList<AlertStation>();
    due.forEach((key, one) -> {
      stations.add(one.change().entry());
      if (fires) {
        firing.put(key, one.change().since());
      } else {
        firing.remove(key);
      }
    });
    return new AlertLedger(
            subject(rule), ledger.sequence(), firing, ledger.outbox(), ledger.progress())
        .adding(cluster, message(rule, fires ? FIRING : RESOLVED, now), stations);
  }

  static AlertMessage.Builder message(Rule rule, String state, long now) {
    return AlertMessage.newBuilder()
        .setAlert(rule.name())
        .setWhen(MessageText.when(rule))
        .setState(state)
        .setTimeUs(now);
  }
}
