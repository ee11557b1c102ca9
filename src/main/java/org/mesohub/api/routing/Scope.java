package org.mesohub.api.routing;

/** The set of clusters that a query may read. */
public enum Scope {
  /** Only this cluster. */
  LOCAL,

  /**
   * Also the peers that may hold matching rows, except for days that this cluster holds as their
   * owner or mirrors completely.
   */
  AUTO,

  /** Also every peer that may hold matching rows, without exception. */
  ALL
}
