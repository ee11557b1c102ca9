package org.mesohub.observation.notice;

/** The interface in whose terms a {@link Remedy} is worded. */
public enum Audience {
  /** The command line; also gRPC and the log. */
  COMMAND,
  /** The HTTP interfaces. */
  URL,
  /** The pages in a browser. */
  PAGE
}
