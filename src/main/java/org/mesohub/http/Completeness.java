package org.mesohub.http;

import java.util.List;
import java.util.stream.Collectors;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.query.context.Notices;

/**
 * The {@link Notices} of one HTTP response: it refuses missing clusters unless the client accepts
 * them, and writes the headers. Thread-safe.
 */
public final class Completeness {
  /** Header and trailer that name the clusters whose rows may be missing. */
  public static final String HEADER = ResponseMetadata.INCOMPLETE;

  /** Header and trailer with the sentences of the warnings, such as the age of a copy. */
  public static final String WARNING = "mesohub-warning";

  /** Header with all notices as a JSON array, as far as they fit. */
  public static final String NOTICES = "mesohub-notices";

  /** Leaves room for the remedies within the length of a {@link Refusal}. */
  private static final int CAUSES_LENGTH_MAX = 600;

  /** The clusters that a page names. */
  private static final int NAMED_MAX = 5;

  private final String remedies;
  private final Notices notices = new Notices(this::refuseUnlessAllowed);
  private volatile boolean partialAllowed;

  /** The cause of a failure; carries the clusters to all clients that share the response. */
  private static final class Missing extends RuntimeException implements Noticed {
    private static final long serialVersionUID = 1;

    final transient List<PeerOutcome> peers;

    Missing(String message, List<PeerOutcome> peers) {
      super(message, null, false, false);
      this.peers = peers;
    }

    @Override
    public Notice notice() {
      String clusters =
          peers.stream()
              .map(peer -> "cluster " + peer.cluster())
              .distinct()
              .limit(NAMED_MAX)
              .collect(Collectors.joining(", "));
      return ReadCode.ROWS_MISSING.of(new Argument.Reworded(causes(peers), Notice.note(clusters)));
    }
  }

  /**
   * @param partialOption how a client of this interface accepts a partial response
   * @param localOption how it queries only this cluster
   */
  public Completeness(boolean partialAllowed, String partialOption, String localOption) {
    this.partialAllowed = partialAllowed;
    this.remedies =
        "Try again later, add %s to accept a partial response, or add %s to query this cluster alone."
            .formatted(partialOption, localOption);
  }

  @Internal
  public Notices notices() {
    return notices;
  }

  @Internal
  public void allowPartial(boolean allowed) {
    partialAllowed = allowed;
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
    notices.record(peers);
  }

  private void refuseUnlessAllowed(List<PeerOutcome> failures) {
    if (!partialAllowed) {
      String message = sentence(failures) + " " + remedies;
      throw new ApiException(
          ApiException.Reason.UNAVAILABLE, message, new Missing(message, failures));
    }
  }

  /** The value of {@link #WARNING}; empty for none. */
  public String warning() {
    return NoticeHeaders.sentences(notices.warnings());
  }

  /** The value of {@link #HEADER}; empty while nothing is missing. */
  public String header() {
    return NoticeHeaders.incomplete(notices.failures());
  }

  /** The value of {@link #HEADER} for an error response; empty unless peers caused the failure. */
  @Internal
  public static String header(Throwable failure) {
    return NoticeHeaders.incomplete(failures(failure));
  }

  /** The peers that caused a failure. */
  @Internal
  public static List<PeerOutcome> failures(Throwable failure) {
    return failure.getCause() instanceof Missing cause ? cause.peers : List.of();
  }

  /**
   * Adds the failed peers to a NOT_FOUND, since they may hold the object; returns others unchanged.
   */
  @Internal
  public Throwable qualified(Throwable failure) {
    List<PeerOutcome> missing = notices.failures();
    return !missing.isEmpty()
            && failures(failure).isEmpty()
            && failure instanceof ApiException api
            && api.reason() == ApiException.Reason.NOT_FOUND
        ? new ApiException(
            api.reason(), api.getMessage() + " " + sentence(missing), new Missing("", missing))
        : failure;
  }

  private static String sentence(List<PeerOutcome> failures) {
    return ReadCode.ROWS_MISSING.of(causes(failures)).statement() + ".";
  }

  private static String causes(List<PeerOutcome> failures) {
    String causes =
        failures.stream()
            .map(peer ->
                "cluster %s (%s)"
                    .formatted(
                        peer.cluster(),
                        peer.state() + (peer.text().isEmpty() ? "" : ": " + peer.text())))
            .collect(Collectors.joining(", "));
    return causes.length() <= CAUSES_LENGTH_MAX
        ? causes
        : "clusters "
            + failures.stream().map(PeerOutcome::cluster).collect(Collectors.joining(", "));
  }
}
