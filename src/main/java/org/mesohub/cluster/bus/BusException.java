package org.mesohub.cluster.bus;

import java.io.IOException;

/** A request on the bus has failed; whether the peer has acted on it is unknown. */
public final class BusException extends IOException {
  private static final long serialVersionUID = 1;

  BusException(String message) {
    super(message);
  }

  BusException(String message, Throwable cause) {
    super(message, cause);
  }
}
