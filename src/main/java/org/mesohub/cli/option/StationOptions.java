package org.mesohub.cli.option;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.api.OptionGuard;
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

  @Option(
      names = "--group",
      paramLabel = "NAME=VALUE",
      description =
          "Stations with an attribute, such as county=Story. Repeatable: any value of each attribute.")
  public List<String> groups = new ArrayList<>();

  public boolean isEmpty() {
    return stations.isEmpty() && networks.isEmpty() && groups.isEmpty();
  }

  public Selection.Builder selection() {
    var selection =
        Selection.newBuilder()
            .addAllStations(stations)
            .addAllNetworks(networks)
            .addAllGroups(groups);
    return groups.isEmpty() ? selection : selection.addStations(OptionGuard.LIMITS);
  }
}
