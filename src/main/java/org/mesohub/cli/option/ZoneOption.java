package org.mesohub.cli.option;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Objects;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.CommonZone;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.ListCodec;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.RequestZone;
import picocli.CommandLine.Mixin;

/** The option {@code --zone}. Its methods throw {@link CliException}. */
public final class ZoneOption {
  private static final String NAMED =
      "UTC, a name such as America/Denver, or an offset such as -07:00";
  private static final String OF_STATION =
      "station (the zone of its own days), solar (by its longitude), or fallbacks such as station,UTC";

  /** How a command treats {@code station} and {@code solar}. */
  public enum Use {
    /** It refuses them. */
    FIXED(NAMED),
    /** It has one zone, on which the selected stations must agree. */
    COMMON(NAMED + "; if all selected stations share it, also " + OF_STATION),
    /** It selects the own days of one station. */
    @Internal
    DAYS(NAMED + "; for the whole days of one station also " + OF_STATION),
    /** The node applies each station's zone. */
    EACH(NAMED + "; for each station also " + OF_STATION);

    private final String values;

    Use(String values) {
      this.values = values;
    }
  }

  @Mixin SharedOption<String> option;

  /** With UTC as the default. */
  public ZoneOption(Use use) {
    this(use, "UTC");
  }

  /**
   * @param byDefault what the node assumes; UTC unless the use is {@link Use#EACH}
   */
  public ZoneOption(Use use, String byDefault) {
    String help =
        SharedOption.help("Time zone of the times that are given and shown", use.values, byDefault);
    option = new SharedOption<>(SharedOption.of(String.class, "ZONE", help, "--zone"));
  }

  /** As it was typed; empty for the default. */
  public String text() {
    return Objects.requireNonNullElse(option.value(), "");
  }

  /** Refuses a zone that depends on the station. */
  public ZoneId fixed() {
    return TimeArgument.zone(text());
  }

  /** Whether the zone depends on the station, so that {@link #common} must resolve it. */
  public boolean needsStations() {
    return needsStations(text());
  }

  /** The same for the text of another such option. */
  @Internal
  public static boolean needsStations(String text) {
    try {
      return RequestZone.needsStations(text);
    } catch (InvalidQueryException e) {
      throw CliException.usage("--" + e.getMessage());
    }
  }

  /** Lists stations, and returns the zone that they share; see {@link CommonZone#of}. */
  public ZoneId common(
      NodeClient client, StationsRequest selected, TimeRange range, long asOfCommit) {
    var stations = new ArrayList<NodeApi.StationInfo>();
    var peers = new ArrayList<PeerOutcome>();
    client.forEach(
        ObservationServiceGrpcClient.Stations,
        selected,
        page -> {
          page.getStationsList().forEach(one -> stations.add(ListCodec.station(one)));
          peers.addAll(page.getPeersList());
        });
    try {
      var listed = new Listed<>(stations, FederationCodec.outcomes(peers));
      return CommonZone.of(text(), listed, range, asOfCommit);
    } catch (InvalidQueryException e) {
      throw CliException.usage("--" + e.getMessage());
    } catch (ApiException e) {
      throw new CliException(ExitCode.UNAVAILABLE, "--zone: " + e.getMessage());
    }
  }
}
