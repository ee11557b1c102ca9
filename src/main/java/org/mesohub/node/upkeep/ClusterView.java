package org.mesohub.node.upkeep;

import org.mesohub.input.ingest.Space;
import org.mesohub.query.local.Pins;

/**
 * What the background thread must know of the cluster around it. May block, for a second at most.
 */
public interface ClusterView {
  /**
   * Term in which this node leads, 0 while it does not. Only the leader rewrites and collects: it
   * alone sees who takes a chunk that is about to go. A later term is another reign, even of the
   * same node.
   */
  long reign();

  /**
   * Whether somebody, here or at another node, may read a state with references from before an
   * epoch of them, now or later. A node that has not answered for long counts no more: its readers
   * fail, which is better than keeping garbage for a node that never returns.
   */
  boolean readBefore(long runsEpoch);

  /**
   * Whether clients can store nothing for lack of room: what can be freed is freed at once then.
   */
  boolean isFull();

  /** A node without others. */
  static ClusterView alone(Pins pins, Space space) {
    return new ClusterView() {
      @Override
      public long reign() {
        return 1;
      }

      @Override
      public boolean readBefore(long runsEpoch) {
        return pins.anyBefore(runsEpoch);
      }

      @Override
      public boolean isFull() {
        return space.shortage().isPresent();
      }
    };
  }
}
