package org.mesohub.input.mqtt;

/** What became of a message. */
enum Outcome {
  /** Its rows are committed, or were there already. */
  STORED,
  /** It has no wanted observations. */
  IGNORED,
  /** It can never be stored as it is. */
  UNREADABLE,
  /** It had QoS 0, and the node could not store it in time. */
  DROPPED
}
