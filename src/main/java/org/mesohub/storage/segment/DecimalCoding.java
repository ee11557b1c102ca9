package org.mesohub.storage.segment;

/** How a chunk may store its decimals. Either way, they are read with their written digits. */
public enum DecimalCoding {
  /** With their own digits, which the chunk versions 3 and 4 require. */
  AS_WRITTEN,

  /** Also at one scale for a column, and extremes relative to their samples: chunk version 5. */
  COMPACT
}
