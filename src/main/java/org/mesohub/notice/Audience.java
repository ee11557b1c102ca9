package org.mesohub.notice;

import org.mesohub.Internal;

/** The interface in whose terms a {@link Remedy} is worded. */
@Internal(shared = true)
public enum Audience {
  /** The command line; also gRPC and the log. */
  COMMAND,
  /** The HTTP interfaces. */
  URL,
  /** The pages in a browser. */
  PAGE
}
