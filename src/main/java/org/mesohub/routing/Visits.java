package org.mesohub.routing;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.List;
import org.mesohub.hash.Sha256;

/**
 * A request deduplicator: remembers recent queries from other clusters, so that each is served
 * once, by whatever routes it arrives. Thread-safe.
 */
public final class Visits {
  /** Queries remembered at most; then the oldest are forgotten first. */
  static final int REMEMBERED_MAX = 100_000;

  private static final ByteBuffer EVERYTHING = hash(List.of());

  private final LinkedHashMap<RequestId, Visit> visits = new LinkedHashMap<>();

  /** What came of a visit. */
  public enum Verdict {
    /** The query comes for the first time. */
    FIRST,
    /** It came before and asked for other parts: rows of both may be wanted. */
    OTHER_PARTS,
    /** It came before and asked for all of this. */
    REPEATED
  }

  /**
   * @param direct whether it came from the cluster that a client asked
   * @param parts hash of those that it asked for at first
   */
  private record Visit(long untilNanos, boolean direct, ByteBuffer parts) {
    boolean asksFor(ByteBuffer others) {
      return parts.equals(EVERYTHING) || parts.equals(others);
    }
  }

  /**
   * Whether a query comes for the first time; it is remembered. Who has only heard of a query
   * cannot use it up: what comes from its origin itself counts as first, though others were here
   * with it before.
   *
   * @param parts what it asks for; none: everything
   * @param untilNanos when it is over, on the clock of {@code nowNanos}
   */
  public Verdict visit(Ticket ticket, List<DaysPart> parts, long nowNanos, long untilNanos) {
    return visit(
        ticket.requestId(), new Visit(untilNanos, ticket.clusters() == 1, hash(parts)), nowNanos);
  }

  private synchronized Verdict visit(RequestId requestId, Visit now, long nowNanos) {
    var oldest = visits.entrySet().iterator();
    while (oldest.hasNext()) {
      Visit visit = oldest.next().getValue();
      if (visit.untilNanos() - nowNanos > 0 && visits.size() < REMEMBERED_MAX) {
        break;
      }
      oldest.remove();
    }
    Visit known = visits.get(requestId);
    if (known != null && known.untilNanos() - nowNanos > 0 && (known.direct() || !now.direct())) {
      return known.asksFor(now.parts()) ? Verdict.REPEATED : Verdict.OTHER_PARTS;
    }
    visits.put(requestId, now);
    return Verdict.FIRST;
  }

  /** Parts of a long query name thousands of networks: remembered is what tells them apart. */
  private static ByteBuffer hash(List<DaysPart> parts) {
    MessageDigest digest = Sha256.newDigest();
    ByteBuffer days = ByteBuffer.allocate(3 * Integer.BYTES);
    for (DaysPart part : parts) {
      days.clear();
      days.putInt(part.firstDay()).putInt(part.lastDay()).putInt(part.networks().size());
      digest.update(days.array());
      for (String network : part.networks()) {
        digest.update(network.getBytes(StandardCharsets.UTF_8));
        digest.update((byte) 0);
      }
    }
    return ByteBuffer.wrap(digest.digest());
  }

  synchronized int size() {
    return visits.size();
  }
}
