package org.mesohub.observation.station;

/**
 * The origin of a batch: the edits of one command or station list.
 *
 * @param batch random id, the same in every cluster
 * @param cluster where it was made; empty for this one
 * @param commit the commit that stored it in this cluster
 * @param timeMicros later than that of every batch that its cluster had
 * @param source the source name of a station list, else empty
 */
public record Stamp(
    String batch, String cluster, long commit, long timeMicros, String author, String source) {
  /** Of an edit that is not committed. It applies after all others. */
  public static final Stamp NONE = new Stamp("", "", 0, Long.MAX_VALUE, "", "");

  /** The source of a list whose put names none. */
  public static final String UNNAMED = "(station list)";

  /** Whether it is that of a station list, not of a command. */
  public boolean isOfList() {
    return !source.isEmpty();
  }

  public Stamp committed(long number, long micros) {
    return new Stamp(batch, cluster, number, micros, author, source);
  }

  public Stamp inCluster(String name) {
    return new Stamp(batch, name, commit, timeMicros, author, source);
  }
}
