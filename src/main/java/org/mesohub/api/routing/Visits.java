package org.mesohub.api.routing;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.List;
import org.mesohub.support.hash.Sha256;

/**
 * A request deduplicator: remembers recent queries from other clusters, so that each is served
 * once, by whatever routes it arrives. Thread-safe.
 */
public final class Visits {
  /** Maximum number of entries; beyond it, the oldest are evicted. */
  static final int REMEMBERED_MAX = 100_000;

  private static final ByteBuffer EVERYTHING = hash(List.of());

  private final LinkedHashMap<RequestId, Visit> visits = new LinkedHashMap<>();

  /** The result of deduplicating a query. */
  public enum Verdict {
    /** The request id is new. */
    FIRST,
    /** The request id was seen with other parts; the rows of both requests may be needed. */
    OTHER_PARTS,
    /** A duplicate: an earlier request with this id covered the same parts, or everything. */
    REPEATED
  }

  /**
   * @param direct whether the query came directly from its origin
   * @param parts hash of the parts in the first request
   */
  private record Visit(long untilNanos, boolean direct, ByteBuffer parts) {
    boolean covers(ByteBuffer otherParts) {
      return parts.equals(EVERYTHING) || parts.equals(otherParts);
    }
  }

  /**
   * Records and classifies a query. A request directly from the origin counts as the first even
   * after forwarded ones, so that a third cluster that knows the id cannot suppress it.
   *
   * @param parts the requested parts; empty for everything
   * @param untilNanos when the entry expires, on the clock of {@code nowNanos}
   */
  public Verdict visit(Ticket ticket, List<DaysPart> parts, long nowNanos, long untilNanos) {
    return visit(
        ticket.requestId(), new Visit(untilNanos, ticket.clusters() == 1, hash(parts)), nowNanos);
  }

  private synchronized Verdict visit(RequestId requestId, Visit incoming, long nowNanos) {
    var oldest = visits.entrySet().iterator();
    while (oldest.hasNext()) {
      Visit visit = oldest.next().getValue();
      if (visit.untilNanos() - nowNanos > 0 && visits.size() < REMEMBERED_MAX) {
        break;
      }
      oldest.remove();
    }
    Visit previous = visits.get(requestId);
    if (previous != null
        && previous.untilNanos() - nowNanos > 0
        && (previous.direct() || !incoming.direct())) {
      return previous.covers(incoming.parts()) ? Verdict.REPEATED : Verdict.OTHER_PARTS;
    }
    visits.put(requestId, incoming);
    return Verdict.FIRST;
  }

  /** Hashes parts to bound an entry's size: a query may name thousands of networks. */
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
