package org.mesohub.storage.scan.oracle;

/** Where a version came from. Zeros stand for the commit that stored it, and for its time. */
public record Stamp(
    long commit, String cluster, long originCommit, long time, String source, String licence) {
  /** The origin of a version that a commit has stored at a time. */
  public Stamp storedBy(long storing, long storedAt) {
    return new Stamp(
        commit == 0 ? storing : commit,
        cluster,
        originCommit == 0 ? storing : originCommit,
        time == 0 ? storedAt : time,
        source,
        licence);
  }
}
