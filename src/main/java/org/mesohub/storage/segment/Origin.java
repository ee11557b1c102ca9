package org.mesohub.storage.segment;

import org.mesohub.observation.Meanings;
import org.mesohub.observation.station.Change;

/**
 * Where a row version comes from and when it was committed. Local commit order decides between
 * versions of one key, unless an owner of the network is configured.
 *
 * @param commit local commit number; {@link #OWN} while the commit that introduces the run is not
 *     known yet
 * @param cluster id of the cluster where the version was first acknowledged; empty for this cluster
 * @param originCommit commit number there; {@link #OWN} when it is the introducing commit
 * @param originTimeMicros commit time there, leader-stamped; 0 when it is that of the introducing
 *     commit
 * @param source what the client named as its source, such as a file name or a feed; at most 256
 *     UTF-8 bytes
 * @param licence licence text or SPDX id; empty when not stated
 * @param meanings how the values were read
 */
public record Origin(
    long commit,
    String cluster,
    long originCommit,
    long originTimeMicros,
    String source,
    String licence,
    Meanings meanings) {
  public Origin {}

  /** An origin that does not say how its values were read. */
  public Origin(
      long commit,
      String cluster,
      long originCommit,
      long originTimeMicros,
      String source,
      String licence) {
    this(commit, cluster, originCommit, originTimeMicros, source, licence, Meanings.NONE);
  }

  /**
   * Stands for the commit that introduces the run; resolved by {@link #resolve} when the run is
   * read.
   */
  public static final long OWN = 0;

  /** Commit and commit time of rows from a cluster that reports neither: they rank lowest. */
  public static final long UNKNOWN = 1;

  /** An origin for rows put here and now. */
  public static Origin local(String source, String licence) {
    return new Origin(OWN, "", OWN, 0, source, licence);
  }

  /** An origin for rows whose commit is {@link #UNKNOWN}. */
  public static Origin unknown(String cluster) {
    return new Origin(UNKNOWN, cluster, UNKNOWN, UNKNOWN, cluster, "");
  }

  /** By commits and source, which distinguish nearly all: merges look origins up all the time. */
  @Override
  public int hashCode() {
    // An odd multiple where the commits are equal; large, as sources often differ in a last digit.
    return Long.hashCode(0x9E3779B8L * commit + originCommit) + source.hashCode();
  }

  /** Whether its cells are the missing ones for which estimates stand in. */
  public boolean isOfEstimates() {
    return source.equals(Change.Estimate.SOURCE);
  }

  /** Whether rows of both are of the same cluster, under the same licence. */
  public boolean isLicensedLike(Origin other) {
    return licence.equals(other.licence) && cluster.equals(other.cluster);
  }

  /** This origin for a copy that a new commit of this cluster introduces. */
  public Origin recommitted() {
    return stamped(OWN, cluster, originCommit, originTimeMicros);
  }

  /**
   * This origin for values that a new commit of this cluster writes as its own.
   *
   * @param timeMicros by which they rank; 0 for the time of that commit
   */
  public Origin rewritten(long timeMicros) {
    return stamped(OWN, "", OWN, timeMicros);
  }

  /** The same source, licence and meanings, in another commit. */
  public Origin stamped(long local, String ofCluster, long commitThere, long timeMicros) {
    return new Origin(local, ofCluster, commitThere, timeMicros, source, licence, meanings);
  }

  public Origin with(Meanings other) {
    return new Origin(commit, cluster, originCommit, originTimeMicros, source, licence, other);
  }

  /** This origin with the placeholders filled in by the commit that introduced the run. */
  public Origin resolve(long introducedByCommit, long commitTimeMicros) {
    // An own version can be younger than its run only after recover --clock has dated the run back.
    boolean hasTime =
        originTimeMicros != 0 && !(cluster.isEmpty() && originTimeMicros > commitTimeMicros);
    if (commit != OWN && originCommit != OWN && hasTime) {
      return this;
    }
    return stamped(
        commit == OWN ? introducedByCommit : commit,
        cluster,
        originCommit == OWN ? introducedByCommit : originCommit,
        hasTime ? originTimeMicros : commitTimeMicros);
  }
}
