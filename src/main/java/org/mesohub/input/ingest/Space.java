package org.mesohub.input.ingest;

import java.util.Optional;

/**
 * Reports whether there is storage capacity for more rows. Called for every commit and every piece
 * of input, so it must be cheap.
 */
public interface Space {

  Space UNLIMITED = Optional::empty;

  /** Why nothing more can be stored, and what to do about it; empty while there is capacity. */
  Optional<String> shortage();

  /**
   * Whether temporary files may be written, such as the spill of an overflow put. A full node may
   * still have a reserve for them.
   */
  default boolean lends() {
    return shortage().isEmpty();
  }
}
