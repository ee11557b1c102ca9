package org.mesohub.forward.peer;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PeerOutcome;
import org.mesohub.query.VersionRead;

/** A row source in another cluster, with the outcomes of the clusters that it queried in turn. */
public interface RemoteRowSource extends RowSource {
  /** The outcomes of the clusters that the peer queried; complete once the stream has ended. */
  List<PeerOutcome> downstreamOutcomes();

  /** The context of a version read; null if the peer returns resolved rows. */
  default VersionRead.@Nullable Context context() {
    return null;
  }

  /** Why rows are already known to be missing although reading continues; null if none are. */
  default @Nullable PeerFailure knownGap() {
    return null;
  }
}
