package org.mesohub.api;

import io.vertx.core.Future;
import org.mesohub.observation.ObservationBatch;

/**
 * One put in progress. Used by one context; at most one of {@link #bytes}, {@link #message} and
 * {@link #batch} may be in flight: the next is called when the future of the one before has
 * completed (that is the back-pressure). Failures are {@link ApiException}s.
 */
public interface PutSession {
  /**
   * The next bytes of a file, in order, cut anywhere.
   *
   * @param data the put's from now on: nobody may change it
   */
  Future<Void> bytes(byte[] data, int from, int length);

  /** One message of the 2018 contract: whole rows, standing alone. */
  Future<Void> message(byte[] data);

  /**
   * Tells that the next rows have come and are about to be decoded; fails when so many would be
   * refused afterwards for lack of a place. Waits while an earlier try with the same token is being
   * committed.
   *
   * @param bytes their length on the wire
   */
  Future<Void> announce(int bytes);

  /** The next rows. */
  Future<Void> batch(ObservationBatch rows);

  /** Commits; succeeds when every accepted row is durable and visible. */
  Future<PutOutcome> finish();

  /**
   * Forgets everything; nothing was stored. Idempotent. After {@link #finish} a put goes on, unless
   * it repeats one that is committed: that may fail, as nobody waits for its answer.
   */
  void cancel();
}
