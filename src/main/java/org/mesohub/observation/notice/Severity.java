package org.mesohub.observation.notice;

/** How much a notice matters to its reader. */
public enum Severity {
  /** An assumption or a hint. The result is what the request asked for. */
  NOTE,
  /** The result may not be what the reader wanted, so every interface shows it. */
  WARNING,
  /** The request was refused. */
  ERROR
}
