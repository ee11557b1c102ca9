package org.mesohub.api;

/** The effect of a deletion on a peer that may store rows of the same selection. */
public record CopyHolder(String cluster, Effect effect) {
  /** What happens to the peer's rows. */
  public enum Effect {
    /** It is not known whether it deletes its copies, because it could not be queried. */
    UNKNOWN,
    /** It deletes its copies with the next push or pull. */
    DELETES,
    /** It keeps its copies; merged results hide them. */
    KEEPS,
    /** Rows were copied from it, and queries still return its originals. */
    HAS_ORIGINALS
  }
}
