package org.mesohub.http;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.heap.HeapPlan;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.ForwardingBody;
import org.mesohub.http.body.ResponseMetadata;

/**
 * Collects the clusters whose rows may be missing from one response, and fails the response unless
 * the client accepts that. Thread-safe.
 */
public final class Completeness {
  /** Header and trailer that name those clusters. */
  public static final String HEADER = ResponseMetadata.INCOMPLETE;

  /** Header and trailer with the warnings of peers' outcomes, such as the age of a copy. */
  @Internal(shared = true)
  public static final String WARNING = "mesohub-warning";

  /** Leaves room for the remedies within the length of a {@link Refusal}. */
  private static final int CAUSES_LENGTH_MAX = 600;

  private final boolean partialAllowed;
  private final String remedies;
  private final Map<String, PeerOutcome> missing = new ConcurrentSkipListMap<>();
  private final Map<String, PeerOutcome> warnings = new ConcurrentSkipListMap<>();

  /** The cause of a failure; carries the header to all clients that share the response. */
  private static final class Missing extends RuntimeException {
    private static final long serialVersionUID = 1;

    Missing(String header) {
      super(header, null, false, false);
    }
  }

  /**
   * @param partialOption how a client of this interface accepts a partial response
   * @param localOption how it queries only this cluster
   */
  public Completeness(boolean partialAllowed, String partialOption, String localOption) {
    this(
        partialAllowed,
        "Try again later, add %s to accept a partial response, or add %s to query this cluster alone."
            .formatted(partialOption, localOption));
  }

  private Completeness(boolean partialAllowed, String remedies) {
    this.partialAllowed = partialAllowed;
    this.remedies = remedies;
  }

  /** Returns an independent copy with the failures recorded so far. */
  @Internal
  public Completeness copy() {
    var copy = new Completeness(partialAllowed, remedies);
    copy.missing.putAll(missing);
    return copy;
  }

  @Internal
  public boolean isPartialAllowed() {
    return partialAllowed;
  }

  /**
   * Records the failures among some outcomes.
   *
   * @throws ApiException UNAVAILABLE if there is one and partial responses are not allowed
   */
  public void check(List<PeerOutcome> peers) {
    peers.stream()
        .filter(peer -> !peer.warning().isEmpty())
        .forEach(peer -> warnings.put(peer.cluster(), peer));
    peers.stream()
        .filter(PeerOutcome::isIncomplete)
        .forEach(peer -> missing.put(peer.cluster(), peer));
    if (!partialAllowed && !missing.isEmpty()) {
      var failure =
          new ApiException(
              ApiException.Reason.UNAVAILABLE, causes() + " " + remedies, new Missing(header()));
      // The request may go on with the list of fewer networks, which is checked on its own.
      missing.values().removeIf(peer -> HeapPlan.refusesList(peer.text()));
      throw failure;
    }
  }

  /** The value of {@link #WARNING}; empty for none. */
  @Internal(shared = true)
  public String warning() {
    return ResponseMetadata.headerValue(
        ResponseMetadata.fieldValue(
            warnings.values().stream()
                .map(PeerOutcome::warning)
                .collect(Collectors.joining("; "))));
  }

  /** The outcomes with a failure or a warning so far. */
  @Internal
  public List<PeerOutcome> reported() {
    return Stream.concat(missing.values().stream(), warnings.values().stream()).distinct().toList();
  }

  /** The failures so far, by cluster name. */
  @Internal
  public List<PeerOutcome> missing() {
    return List.copyOf(missing.values());
  }

  /** The value of {@link #HEADER}; empty while nothing is missing. */
  public String header() {
    return missing.isEmpty()
        ? ""
        : ResponseMetadata.headerValue(
            ResponseMetadata.fieldValue(ResponseMetadata.incomplete(missing())));
  }

  /** The value of {@link #HEADER} for an error response; empty unless peers caused the failure. */
  @Internal
  public static String header(Throwable failure) {
    return failure.getCause() instanceof Missing cause ? String.valueOf(cause.getMessage()) : "";
  }

  /**
   * Adds the failed peers to a NOT_FOUND, since they may hold the object; returns others unchanged.
   */
  @Internal
  public Throwable qualified(Throwable failure) {
    return !missing.isEmpty()
            && header(failure).isEmpty()
            && failure instanceof ApiException api
            && api.reason() == ApiException.Reason.NOT_FOUND
        ? new ApiException(api.reason(), api.getMessage() + " " + causes(), new Missing(header()))
        : failure;
  }

  private String causes() {
    String causes =
        missing().stream()
            .map(
                peer ->
                    "cluster %s (%s)"
                        .formatted(
                            peer.cluster(),
                            peer.state() + (peer.text().isEmpty() ? "" : ": " + peer.text())))
            .collect(Collectors.joining(", "));
    return "Rows may be missing: no complete response from "
        + (causes.length() <= CAUSES_LENGTH_MAX
            ? causes
            : "clusters " + String.join(", ", missing.keySet()))
        + ".";
  }

  /** A body that reports what its {@code CheckedRead}s have recorded here. */
  @Internal
  public BodySource reporting(BodySource body) {
    return new ForwardingBody(body) {
      @Override
      public Future<@Nullable Buffer> next() {
        return body.next().recover(failure -> Future.failedFuture(qualified(failure)));
      }

      @Override
      public String warning() {
        return Completeness.this.warning();
      }

      @Override
      public String incomplete() {
        return header();
      }

      @Override
      public Map<String, String> trailers() {
        var trailers = new LinkedHashMap<>(body.trailers());
        if (!missing.isEmpty()) {
          trailers.put(HEADER, header());
        }
        if (!warnings.isEmpty()) {
          trailers.put(WARNING, warning());
        }
        return trailers;
      }
    };
  }
}
