package org.mesohub.storage.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.segment.Retraction;
import org.mesohub.storage.segment.Tombstone;

/** Tombstones to and from their stored form. */
public final class Tombstones {
  private Tombstones() {}

  /** Stored form of a tombstone. */
  public static org.mesohub.proto.internal.v1.Tombstone toProto(Tombstone tombstone) {
    var proto =
        org.mesohub.proto.internal.v1.Tombstone.newBuilder()
            .setCommit(tombstone.commit())
            .setFromUs(tombstone.range().fromMicros())
            .setToUs(tombstone.range().toMicros())
            .addAllNetworks(tombstone.networks().stream().sorted().toList());
    for (StationSelector station : tombstone.stations()) {
      proto.addStations(station.network()).addStations(station.station());
    }
    Tombstone.Author author = tombstone.author();
    if (author != null) {
      proto
          .setAuthorTimeUs(author.timeMicros())
          .setAuthorCluster(author.cluster())
          .setAuthorCommit(author.commit());
      Retraction retraction = author.retraction();
      if (retraction != null) {
        proto.setRetraction(toProto(retraction));
      }
    }
    return proto.build();
  }

  /** Stored form of a retraction. */
  public static org.mesohub.proto.internal.v1.Retraction toProto(Retraction retraction) {
    return org.mesohub.proto.internal.v1.Retraction.newBuilder()
        .addAllCommits(retraction.commits())
        .setSource(retraction.source())
        .setSourceUpTo(retraction.sourceUpTo())
        .setSinceUs(retraction.sinceMicros())
        .build();
  }

  static Retraction fromProto(org.mesohub.proto.internal.v1.Retraction proto) {
    return new Retraction(
        proto.getCommitsList(), proto.getSource(), proto.getSourceUpTo(), proto.getSinceUs());
  }

  static Tombstone fromProto(org.mesohub.proto.internal.v1.Tombstone proto, long commit) {
    List<StationSelector> stations = new ArrayList<>();
    for (int i = 0; i + 1 < proto.getStationsCount(); i += 2) {
      stations.add(new StationSelector(proto.getStations(i), proto.getStations(i + 1)));
    }
    return new Tombstone(
        commit,
        new TimeRange(proto.getFromUs(), proto.getToUs()),
        Set.copyOf(proto.getNetworksList()),
        List.copyOf(stations),
        proto.getAuthorTimeUs() == 0
            ? null
            : new Tombstone.Author(
                proto.getAuthorCluster(),
                proto.getAuthorCluster().isEmpty() ? commit : proto.getAuthorCommit(),
                proto.getAuthorTimeUs(),
                proto.hasRetraction() ? fromProto(proto.getRetraction()) : null));
  }
}
