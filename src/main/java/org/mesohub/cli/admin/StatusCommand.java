package org.mesohub.cli.admin;

import io.vertx.grpc.common.GrpcStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.terminal.DamageText;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.TextTable;
import org.mesohub.grpc.MessageJson;
import org.mesohub.observation.ClockReading;
import org.mesohub.proto.v1.AlertSummary;
import org.mesohub.proto.v1.CacheStatus;
import org.mesohub.proto.v1.ClusterServiceGrpcClient;
import org.mesohub.proto.v1.ClusterStatusRequest;
import org.mesohub.proto.v1.ClusterStatusResponse;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerStatus;
import org.mesohub.proto.v1.PeersRequest;
import org.mesohub.proto.v1.PeersResponse;
import org.mesohub.proto.v1.StatusRequest;
import org.mesohub.proto.v1.StatusResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code status} command: shows the identity and health of a node and of its cluster's members.
 */
@Command(name = "status", description = "Show the status of a node and its cluster.")
public final class StatusCommand extends ClientCommand {
  /** The silence after which a direct peer reports trouble too. */
  private static final long SILENT_MS = 3_000;

  @Mixin StatusOutput output = new StatusOutput();

  public StatusCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    boolean json = output.isJson(console);
    try (NodeClient client = connection.connect(console)) {
      StatusResponse status =
          client.call(ObservationServiceGrpcClient.Status, StatusRequest.getDefaultInstance());
      ClusterStatusResponse cluster = cluster(client);
      PeersResponse federation =
          client.call(FederationServiceGrpcClient.Peers, PeersRequest.getDefaultInstance());
      List<PeerStatus> peers = federation.getPeersList();
      Map<String, String> down = down(peers);
      if (json) {
        var object = MessageJson.object(status);
        object.put("members", MessageJson.object(cluster).getValue("members"));
        object.put("leaders", MessageJson.object(cluster).getValue("leaders"));
        object.put("underReplicatedChunks", cluster.getUnderReplicatedChunks());
        object.put("failuresTolerated", cluster.getFailuresTolerated());
        object.put("toleranceReason", cluster.getToleranceReason());
        object.put("peersDown", down);
        object.put("privateCopies", MessageJson.object(federation).getValue("privateCopies"));
        output.target.print(console, object + "\n");
      } else {
        output.target.print(
            console,
            human(status, down, federation.getPrivateCopiesList())
                + DamageText.details(status.getDamage())
                + (cluster.getMembersCount() > 1
                    ? ClusterTable.render(cluster, output.target.width(console))
                    : "")
                + PeerStatusText.overflow(
                    peers.stream().filter(peer -> peer.getOverflow().getDays() > 0).toList()));
      }
      return verdict(status);
    }
  }

  private int verdict(StatusResponse status) {
    boolean damaged = DamageText.lost(status.getDamage()) > 0;
    if (damaged) {
      console.message("chunks are lost: " + DamageText.REMEDY);
    }
    if (status.getLeader().isEmpty()) {
      console.message(
          "no leader: start a majority of the members; if they are permanently lost, see 'mesohub"
              + " recover'");
      return ExitCode.UNAVAILABLE;
    }
    return damaged ? ExitCode.PARTIAL : ExitCode.OK;
  }

  /** Empty for a standalone node, which lacks the service. */
  static ClusterStatusResponse cluster(NodeClient client) {
    try {
      return client.call(
          ClusterServiceGrpcClient.Status, ClusterStatusRequest.getDefaultInstance());
    } catch (CallException e) {
      if (e.status().equals(GrpcStatus.UNIMPLEMENTED.name())) {
        return ClusterStatusResponse.getDefaultInstance();
      }
      throw e;
    }
  }

  /** The cause for each peer, or cluster behind one, that is down. */
  private static Map<String, String> down(List<PeerStatus> peers) {
    var down = new TreeMap<String, String>();
    for (PeerStatus peer : peers) {
      peer.getBehindList().stream()
          .filter(other -> !other.getQuiet())
          .filter(other -> other.getConfirmedMs() < 0 || other.getConfirmedMs() > SILENT_MS)
          .forEach(other ->
              down.put(
                  other.getCluster(),
                  "behind " + peer.getCluster() + ", " + silence(other.getConfirmedMs())));
    }
    for (PeerStatus peer : peers) {
      down.remove(peer.getCluster());
      if (!peer.getTrouble().isEmpty()) {
        down.put(peer.getCluster(), silence(peer.getLastContactMs()) + ": " + peer.getTrouble());
      }
    }
    return down;
  }

  private static String silence(long millis) {
    return millis < 0 ? "not reached yet" : "silent for " + Numbers.duration(millis / 1_000);
  }

  private static String human(
      StatusResponse s, Map<String, String> peersDown, List<String> privateCopies) {
    var table = new TextTable(false);
    table.row("node", s.getNode() + " of cluster " + s.getCluster());
    table.row("version", s.getVersion());
    table.row("up", Numbers.duration(s.getUptimeS()));
    table.row(
        "role",
        s.getRole()
            + ", term "
            + s.getTerm()
            + (s.getLeader().isEmpty() ? ", no leader" : ", leader " + s.getLeader()));
    table.row("log", "commit index " + s.getCommitIndex() + ", applied " + s.getAppliedIndex());
    table.row("commit", s.getCommit() + ", readable as of " + readable(s));
    table.row(
        "rows", Numbers.grouped(s.getRows()) + " on " + Numbers.grouped(s.getDays()) + " days");
    table.row(
        "chunks",
        s.getChunks() < 0
            ? "unknown"
            : Numbers.grouped(s.getChunks()) + ", " + Numbers.bytes(s.getChunkBytes()) + perRow(s));
    if (s.hasDamage()) {
      table.row("damage", DamageText.summary(s.getDamage()));
    }
    s.getProblemsList().forEach(line -> table.row("problem", line));
    s.getSetAsideList().forEach(line -> table.row("set aside", line));
    peersDown.forEach((peer, cause) -> table.row("peer down", peer + ", " + cause));
    privateCopies.forEach(line -> table.row("copy", line));
    AlertSummary alerts = s.getAlerts();
    if (alerts.getRules() > 0) {
      table.row(
          "alerts",
          "%d %s, %s firing, %s undelivered"
              .formatted(
                  alerts.getRules(),
                  alerts.getRules() == 1 ? "rule" : "rules",
                  Numbers.grouped(alerts.getFiring()),
                  Numbers.grouped(alerts.getPending())));
    }
    alerts.getProblemsList().forEach(line -> table.row("alerts", line));
    s.getMqttList().forEach(line -> table.row("mqtt", line));
    if (s.hasLastBackupUs()) {
      table.row("backup", backupAge(s.getLastBackupUs()));
    }
    table.row("on disk", Numbers.bytes(s.getDiskBytes()));
    table.row("cache", cache(s.getCache()));
    s.getListeningList().forEach(line -> table.row("listens", line));
    return table.render();
  }

  private static String backupAge(long micros) {
    if (micros == 0) {
      return "never";
    }
    Instant end = Instant.ofEpochSecond(micros / 1_000_000);
    if (new ClockReading(System.currentTimeMillis() * 1_000, micros).isBehind()) {
      return "of unknown age: it is dated " + end;
    }
    long seconds = Math.max(0, Duration.between(end, Instant.now()).toSeconds());
    return Numbers.duration(seconds) + " ago, at " + end;
  }

  private static String cache(CacheStatus c) {
    return "%s hits, %s coalesced, %s misses; %s sent, %s saved; %s on the heap, %s evictions"
            .formatted(
                Numbers.grouped(c.getHits()),
                Numbers.grouped(c.getShared()),
                Numbers.grouped(c.getMisses()),
                Numbers.bytes(c.getSentBytes()),
                Numbers.duration(c.getSavedMs() / 1_000),
                Numbers.bytes(c.getHeldBytes()),
                Numbers.grouped(c.getEvictions()))
        + (c.getFailures() == 0
            ? ""
            : "; " + Numbers.grouped(c.getFailures()) + " memcached failures");
  }

  private static String readable(StatusResponse s) {
    return s.getHistoryFloor() == 0 ? "every earlier one" : s.getHistoryFloor() + " and later";
  }

  private static String perRow(StatusResponse s) {
    return s.getRows() == 0
        ? ""
        : String.format(
            java.util.Locale.ROOT, " (%.1f B a row)", s.getChunkBytes() / (double) s.getRows());
  }
}
