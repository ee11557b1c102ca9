package org.mesohub.federation.peer;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Reach;
import org.mesohub.api.routing.CallerLimits;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.Ticket;
import org.mesohub.api.routing.Visits;
import org.mesohub.federation.FederationSettings;

/**
 * Authenticates, rate-limits and deduplicates the requests that other clusters forward.
 * Thread-safe.
 */
public final class InboundPeerGuard {
  /** How long the id of a request without a deadline is retained. */
  private static final Duration DEDUPLICATION_TTL = Duration.ofMinutes(1);

  private final FederationSettings settings;
  private final Visits visits = new Visits();
  private final CallerLimits rateLimits;
  private final Consumer<String> requireCompatible;
  private final Consumer<String> onRequest;

  /**
   * @param requireCompatible throws for a cluster that has no protocol in common with this one
   * @param onRequest receives the calling cluster of each request that a client has caused
   */
  public InboundPeerGuard(
      FederationSettings settings, Consumer<String> requireCompatible, Consumer<String> onRequest) {
    this.requireCompatible = requireCompatible;
    this.onRequest = onRequest;
    this.settings = settings;
    this.rateLimits = new CallerLimits(settings.queriesPerSecond());
  }

  /**
   * Admits a request, and caps its header's hop limit. Fails as FORBIDDEN or OVERLOADED.
   *
   * @param caller the authenticated principal; null if authentication is not required
   */
  public Ticket admit(Ticket received, @Nullable String caller) {
    Ticket ticket = received.within(settings.hops());
    if (caller != null && !caller.equals(ticket.caller())) {
      throw new ApiException(
          Reason.FORBIDDEN,
          "the path of this query ends with "
              + ticket.caller()
              + ", but the caller is "
              + caller
              + ": a cluster must append its own name");
    }
    requireCompatible.accept(ticket.caller());
    long wait = rateLimits.tryTake(ticket.caller(), System.nanoTime());
    if (wait > 0) {
      throw ApiException.overloaded(
          "%s exceeds %d queries per second (federation.queriesPerSecond): try again in %d ms"
              .formatted(ticket.caller(), rateLimits.perSecond(), 1 + wait / 1_000_000));
    }
    if (!ticket.asked().contains(Ticket.BACKGROUND)) {
      onRequest.accept(ticket.caller());
    }
    return ticket;
  }

  /**
   * Returns whether a request is new, or repeats an id with other parts. Fails as TOKEN_CONFLICT if
   * it has looped or was already received by another route.
   *
   * @param parts the requested parts; empty for everything
   */
  public Visits.Verdict deduplicate(Ticket ticket, List<DaysPart> parts, long deadlineNanos) {
    long now = System.nanoTime();
    long until =
        deadlineNanos == Reach.NO_DEADLINE ? now + DEDUPLICATION_TTL.toNanos() : deadlineNanos;
    Visits.Verdict verdict =
        ticket.hasVisited(settings.cluster())
            ? Visits.Verdict.REPEATED
            : visits.visit(ticket, parts, now, until);
    if (verdict == Visits.Verdict.REPEATED) {
      throw new ApiException(
          Reason.TOKEN_CONFLICT,
          settings.cluster() + " already received this query by another route");
    }
    return verdict;
  }
}
