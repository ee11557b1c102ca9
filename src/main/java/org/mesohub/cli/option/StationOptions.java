package org.mesohub.cli.option;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.proto.v1.Selection;
import picocli.CommandLine.Option;

/** Which stations and networks; mixed into the options that select. */
public final class StationOptions {
  @Option(
      names = {"--station", "-s"},
      paramLabel = "ID",
      split = ",",
      description = "Station: KSLC in any network, 1/KSLC in one. Repeatable or comma-separated.")
  public List<String> stations = new ArrayList<>();

  @Option(
      names = {"--network", "-n"},
      paramLabel = "ID",
      split = ",",
      description = "Network id. Repeatable or comma-separated.")
  public List<String> networks = new ArrayList<>();

  public boolean isEmpty() {
    return stations.isEmpty() && networks.isEmpty();
  }

  public Selection.Builder selection() {
    return Selection.newBuilder().addAllStations(stations).addAllNetworks(networks);
  }
}
