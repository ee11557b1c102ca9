package org.mesohub.node.recovery.offline;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.cluster.raft.LogHistory;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Init;
import org.mesohub.storage.catalog.Catalogue;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.Rosters;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Roster;

/** The catalogue with which a recovered log begins. Pure. */
final class NewLog {
  /** Former members may have been in terms that this node never saw. */
  private static final long TERMS_SKIPPED_BY_MEMBER = 1_000;

  private NewLog() {}

  /**
   * @param term the latest that anything on this node records
   * @param members null for a node that is configured to run alone
   * @param roster the latest that the node knows
   */
  static CatalogueImage image(
      CatalogueImage recovered,
      String clusterId,
      long term,
      @Nullable Members members,
      Roster roster,
      Instant now) {
    CatalogueState state =
        apply(
            recovered.state(), Entry.newBuilder().setInit(Init.newBuilder().setCluster(clusterId)));
    // Peers may have read commits that are lost, so they must not resume from their cursors.
    Registers.Value identity = state.registers().get(Registers.CLUSTER_IDENTITY);
    if (identity != null) {
      state =
          apply(
              state,
              Registers.entry(Registers.CLUSTER_IDENTITY, identity.version(), ByteString.EMPTY));
    }
    state =
        Rosters.replace(
            state,
            members == null
                ? Roster.NONE
                : Roster.recovered(roster.epoch(), contact(members.self())));
    LogHistory history = recovered.history();
    long next =
        Math.max(term, history.lastTerm()) + (members == null ? 1 : TERMS_SKIPPED_BY_MEMBER);
    // Index 0 would be taken for a log that has no snapshot.
    long index = Math.max(1, history.lastIndex() + 1);
    return new CatalogueImage(
        history.with(next, index, ChronoUnit.MICROS.between(Instant.EPOCH, now)), state);
  }

  /** The only member must be one that clients call. */
  private static Member contact(Member self) {
    return new Member(
        self.id(),
        self.number(),
        self.host(),
        self.discoveryPort(),
        self.busPort(),
        self.internalPort(),
        self.publicAddress(),
        true);
  }

  private static CatalogueState apply(CatalogueState state, Entry.Builder entry) {
    return Catalogue.apply(state, state.timeMicros(), entry.setFormat(Catalogue.FORMAT).build())
        .state();
  }
}
