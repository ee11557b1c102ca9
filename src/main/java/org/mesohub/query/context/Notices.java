package org.mesohub.query.context;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;

/**
 * What a request has to say beside its result: the failures and warnings of peers, and its own
 * notices. Thread-safe.
 */
public final class Notices {
  private final Consumer<List<PeerOutcome>> onFailure;
  private final Map<String, PeerOutcome> peers = new TreeMap<>();
  private final Set<Notice> own = new LinkedHashSet<>();

  /** Warnings by cluster, which apply only if that cluster contributes to the result. */
  private final Map<String, Set<Notice>> doubts = new TreeMap<>();

  /**
   * @param onFailure receives all failures so far whenever a read makes progress, and throws if the
   *     request must not go on with them
   */
  public Notices(Consumer<List<PeerOutcome>> onFailure) {
    this.onFailure = onFailure;
  }

  /** For a result that names its missing clusters. */
  public static Notices acceptingFailures() {
    return new Notices(failures -> {});
  }

  public synchronized void add(Notice notice) {
    own.add(notice);
  }

  public synchronized void addAll(Collection<Notice> notices) {
    own.addAll(notices);
  }

  /**
   * Records the outcomes of a read that the result depends on. Throws if a failure is not accepted.
   */
  public synchronized void record(List<PeerOutcome> outcomes) {
    for (PeerOutcome peer : outcomes) {
      if (peer.isReported()) {
        peers.merge(peer.cluster(), peer.withRows(0), PeerOutcome::merge);
      }
      if (peer.state() == PeerOutcome.State.OK && peer.copyMicros() == 0) {
        doubts.getOrDefault(peer.cluster(), Set.of()).forEach(doubt -> warn(peer.cluster(), doubt));
      }
    }
    if (!peers.isEmpty() && !isComplete()) {
      onFailure.accept(failures());
    }
  }

  private void warn(String cluster, Notice warning) {
    var outcome = new PeerOutcome(cluster, PeerOutcome.State.OK, 0, "").withWarning(warning);
    peers.merge(cluster, outcome, PeerOutcome::merge);
  }

  synchronized void doubt(String cluster, Notice warning) {
    doubts.computeIfAbsent(cluster, absent -> new LinkedHashSet<>()).add(warning);
  }

  /** The outcomes of a result, with the failures and warnings of all reads of the request. */
  public synchronized List<PeerOutcome> with(List<PeerOutcome> ofResult) {
    if (peers.isEmpty()) {
      return ofResult;
    }
    var all = new LinkedHashMap<String, PeerOutcome>();
    Stream.concat(ofResult.stream(), peers.values().stream())
        .forEach(peer -> all.merge(peer.cluster(), peer, PeerOutcome::merge));
    return List.copyOf(all.values());
  }

  /** The failures and the outcomes with a warning, by cluster name. */
  public List<PeerOutcome> reported() {
    return with(List.of());
  }

  /** The clusters whose rows may be missing, by name. */
  public synchronized List<PeerOutcome> failures() {
    return peers.values().stream().filter(PeerOutcome::isIncomplete).toList();
  }

  public boolean isComplete() {
    return failures().isEmpty();
  }

  /** Whether no peer has failed, not even in a read that the result can do without. */
  public synchronized boolean isCertain() {
    return doubts.isEmpty() && isComplete();
  }

  /** The notices that concern no peer. */
  public synchronized List<Notice> own() {
    return List.copyOf(own);
  }

  /** The warnings about peers, then the other notices. */
  public synchronized List<Notice> all() {
    return Stream.concat(
            peers.values().stream().flatMap(peer -> peer.warnings().stream()), own.stream())
        .distinct()
        .toList();
  }

  /** Those of {@link #all} that every interface must show. */
  public List<Notice> warnings() {
    return all().stream().filter(notice -> notice.severity() != Severity.NOTE).toList();
  }

  /** The cache key of a response that has these notices; null if it must not be shared. */
  public @Nullable AnswerName name(@Nullable AnswerName rows) {
    if (rows == null || !isCertain()) {
      return null;
    }
    List<Notice> all = all();
    return all.isEmpty()
        ? rows
        : new AnswerName(
            rows.text() + " " + Notice.texts(all),
            rows.lasting(),
            rows.deadlineNanos(),
            rows.validator());
  }
}
