package org.mesohub.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.notice.Severity;
import org.mesohub.support.heap.HeapPlan;

/**
 * The outcome of a request to a peer.
 *
 * @param rows its rows in the result, or the items of a list that it returned
 * @param text the error message, or with OK a note or a warning; empty for none
 * @param endpoints where a redirected client can query it; otherwise empty
 * @param copyMicros if it is down and a local copy covers the request, when that copy was last
 *     known to be complete; otherwise 0
 * @param warnings what every interface must show, even beside a complete result
 */
public record PeerOutcome(
    String cluster,
    State state,
    long rows,
    String text,
    List<String> endpoints,
    long copyMicros,
    List<Notice> warnings) {
  /** How {@link #text} marks a warning, for clients and peers that know no notices. */
  private static final String WARNING = "warning: ";

  public PeerOutcome {}

  /** From the released fields, in which a warning is only text. */
  public PeerOutcome(
      String cluster,
      State state,
      long rows,
      String text,
      List<String> endpoints,
      long copyMicros) {
    this(cluster, state, rows, text, endpoints, copyMicros, releasedWarnings(text));
  }

  private static List<Notice> releasedWarnings(String text) {
    return text.startsWith(WARNING)
        ? List.of(Notice.plain(Severity.WARNING, text.substring(WARNING.length())))
        : List.of();
  }

  /** Without a copy. */
  public PeerOutcome(String cluster, State state, long rows, String text, List<String> endpoints) {
    this(cluster, state, rows, text, endpoints, 0);
  }

  /** Without a redirect. */
  public PeerOutcome(String cluster, State state, long rows, String text) {
    this(cluster, state, rows, text, List.of());
  }

  /** How completely the peer responded. */
  public enum State {
    /** Complete response. */
    OK,
    /** Only some of the rows arrived. */
    PARTIAL,
    /** No rows before the peer timeout or the deadline. */
    TIMEOUT,
    /** It rejected the request or responded invalidly, or a limit prevented the request. */
    REFUSED,
    /** It could not be reached. */
    UNREACHABLE,
    /** It received the same request by another route, and responds there. */
    DUPLICATE,
    /** The client is redirected to it. */
    NOT_ASKED
  }

  /** Whether the result may lack rows of this peer. */
  public boolean isIncomplete() {
    return state != State.OK && state != State.DUPLICATE;
  }

  /** Whether a client must be told of it: it is a failure, or has a warning. */
  public boolean isReported() {
    return (isIncomplete() && state != State.NOT_ASKED) || !warnings.isEmpty();
  }

  /** Whether the peer, or this cluster, had no room for the peer's list of stations. */
  public boolean lacksMemory() {
    return HeapPlan.refusesList(text);
  }

  public PeerOutcome withWarning(Notice warning) {
    if (warnings.stream().anyMatch(known -> isSame(known, warning))) {
      return this;
    }
    String all = WARNING + warning.text() + (text.isEmpty() ? "" : "; " + text);
    var added = Stream.concat(Stream.of(warning), warnings.stream()).toList();
    return new PeerOutcome(cluster, state, rows, all, endpoints, copyMicros, added);
  }

  /** A copy grows older from one read to the next. */
  private static boolean isSame(Notice one, Notice other) {
    return one.equals(other)
        || (one.code() == ReadCode.OLD_COPY && other.code() == ReadCode.OLD_COPY);
  }

  public PeerOutcome withRows(long other) {
    return new PeerOutcome(cluster, state, other, text, endpoints, copyMicros, warnings);
  }

  /**
   * The one rule for several requests to the same peer: the first failure prevails, and every
   * warning stays. It has the greater number of rows.
   */
  public PeerOutcome merge(PeerOutcome later) {
    boolean prevails = isIncomplete() || (state == State.OK && !later.isIncomplete());
    PeerOutcome merged = prevails ? this : later;
    for (Notice warning : (prevails ? later : this).warnings) {
      merged = merged.withWarning(warning);
    }
    return merged.withRows(Math.max(rows, later.rows));
  }

  /**
   * States the age of the copy, if there is one, and lets it stand in for the peer if it is recent
   * enough.
   *
   * @param maxAge null to keep the state
   */
  public PeerOutcome acceptingCopy(@Nullable Duration maxAge, Instant now) {
    if (copyMicros == 0) {
      return this;
    }
    Instant complete = Instant.ofEpochSecond(copyMicros / 1_000_000);
    Duration age = Duration.ofSeconds(now.getEpochSecond() + 1 - complete.getEpochSecond());
    Notice copy =
        ReadCode.OLD_COPY.of(
            cluster, age.toSeconds(), new Argument.Time(copyMicros, complete.toString()));
    boolean accepted =
        !complete.isAfter(now) && (maxAge == null ? state == State.OK : age.compareTo(maxAge) <= 0);
    String remedy =
        "; to accept it, allow that age with --max-copy-age, max-copy-age= in a URL (ERDDAP: .max-copy-age=), or federation.maxCopyAge";
    return accepted
        ? new PeerOutcome(cluster, State.OK, rows, "", endpoints, copyMicros).withWarning(copy)
        : new PeerOutcome(
            cluster, State.UNREACHABLE, rows, copy.text() + remedy, endpoints, copyMicros);
  }
}
