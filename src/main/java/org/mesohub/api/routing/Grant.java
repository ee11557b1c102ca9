package org.mesohub.api.routing;

/** What a share allows besides reading by the peer's authenticated users. */
public enum Grant {
  /** Passing the network on to other clusters. */
  FORWARD,
  /** Showing it to readers without a token. */
  ANONYMOUS,
  /** Keeping a copy. */
  COPY,
  /** Reading its indoor sensors. */
  INDOOR,
  /** Having its private parts in a copy, where no reader gets them. */
  PRIVATE,
  /** Contributing to it: the peer's network of this name is merged with the own one. */
  JOINT
}
