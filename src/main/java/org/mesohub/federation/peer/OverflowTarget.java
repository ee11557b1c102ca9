package org.mesohub.federation.peer;

import org.mesohub.api.Overflow.Surplus;
import org.mesohub.api.PutOutcome;

/** A peer that stores the puts for which this cluster has no space. */
public interface OverflowTarget {
  String peer();

  /** Stores a put at the peer; blocks. Throws {@link PeerFailure} if it was not stored. */
  PutOutcome put(Surplus put) throws InterruptedException;
}
