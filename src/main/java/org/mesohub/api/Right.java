package org.mesohub.api;

import java.util.Locale;

/** What a principal may do. */
public enum Right {
  READ,
  PUT,
  DELETE,
  /** Federation calls, as the cluster that has the principal's name. */
  PEER,
  /** Maintenance, such as compaction. */
  ADMIN,
  /** Flags, adjustments and the records of single stations. */
  CURATE;

  /** As written in configuration. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
