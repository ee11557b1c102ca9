package org.mesohub.cli.read;

import java.util.List;
import org.mesohub.grpc.ListCodec;
import org.mesohub.observation.StationKey;
import org.mesohub.overview.Listing;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.quality.check.CheckedSite;

/** Divides a listed station into the sites at which it has stood. */
final class StationSites {
  private StationSites() {}

  static StationKey key(StationInfo station) {
    return new StationKey(station.getStation().getNetwork(), station.getStation().getId());
  }

  private static boolean hasRows(StationInfo station) {
    return station.getRows() != 0 || station.getFirstUs() != 0 || station.getLastUs() != 0;
  }

  /** A listed station, extended to the times and variables of rows that were read. */
  static StationInfo widened(StationInfo listed, StationInfo read) {
    StationInfo known = hasRows(listed) ? listed : read;
    return listed.toBuilder()
        .setFirstUs(Math.min(known.getFirstUs(), read.getFirstUs()))
        .setLastUs(Math.max(known.getLastUs(), read.getLastUs()))
        .setRows(Math.max(known.getRows(), read.getRows()))
        .addAllVariables(read.getVariablesList())
        .build();
  }

  /** Empty for a station without rows. */
  static List<CheckedSite> of(StationInfo station) {
    var info = ListCodec.station(station);
    return new Listing(
            info.key(),
            info.description(),
            info.firstMicros(),
            info.lastMicros(),
            info.rows(),
            info.variables(),
            info.places(),
            info.history())
        .sites();
  }
}
