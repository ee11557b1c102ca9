package org.mesohub.cli.admin;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.api.config.HostPort;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.Retries;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.terminal.DamageText;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.ProgressMeter;
import org.mesohub.proto.v1.ClusterStatusResponse;
import org.mesohub.proto.v1.MemberStatus;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.ScrubRequest;
import org.mesohub.proto.v1.ScrubResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Has nodes read and check everything that they store. */
@Command(
    name = "scrub",
    description = {
      "Read every stored chunk and compare the store with the catalogue; in a cluster, fetch corrupt chunks from other members. Exits with 1 when chunks are lost.",
      "Nodes scrub once a day. This command shows the current or last round, or starts one."
    })
public final class ScrubCommand extends ClientCommand {
  private static final long PAUSE_MS = 1_000;

  @Option(names = "--now", description = "Start a round and wait until it finishes.")
  boolean now;

  @Option(names = "--this", description = "Only the connected node, not every member.")
  boolean thisOnly;

  public ScrubCommand(Console console) {
    super(console);
  }

  /** What came of a node. */
  private enum Outcome {
    WHOLE,
    CORRUPT,
    FAILED
  }

  @Override
  public Integer call() {
    List<Outcome> outcomes = new ArrayList<>();
    try (NodeClient client = connection.connect(console)) {
      ClusterStatusResponse cluster = StatusCommand.cluster(client);
      if (thisOnly || cluster.getMembersCount() < 2) {
        outcomes.add(scrub(client, ""));
      } else {
        for (MemberStatus member : cluster.getMembersList()) {
          outcomes.add(scrub(member));
        }
      }
    }
    if (outcomes.contains(Outcome.FAILED)) {
      return outcomes.size() == 1 ? ExitCode.UNAVAILABLE : ExitCode.PARTIAL;
    }
    return outcomes.contains(Outcome.CORRUPT) ? ExitCode.PARTIAL : ExitCode.OK;
  }

  private Outcome scrub(MemberStatus member) {
    HostPort address = HostPort.parse(member.getPublicAddress()).orElse(null);
    if (address == null) {
      console.message(member.getId() + " has no public address");
      return Outcome.FAILED;
    }
    try (NodeClient client = connection.connectTo(address, console)) {
      return scrub(client, member.getId() + ": ");
    } catch (CallException e) {
      console.message(member.getId() + ": " + e.getMessage());
      return Outcome.FAILED;
    }
  }

  private Outcome scrub(NodeClient client, String who) {
    ScrubResponse state = ask(client, now);
    long round = state.getRound();
    var seen = new ScrubResponse[] {state};
    try (var meter =
        new ProgressMeter(console, now && state.getRunning(), s -> who + line(seen[0]))) {
      while (now && state.getRunning() && state.getRound() == round) {
        Retries.sleep(PAUSE_MS);
        state = ask(client, false);
        seen[0] = state;
      }
    }
    console.report(who + line(state));
    boolean lost = DamageText.lost(state.getDamage()) > 0;
    if (lost) {
      console.report(who + "damage: " + DamageText.full(state.getDamage()));
      console.message(who + "chunks are lost: " + DamageText.REMEDY);
    }
    if (!state.getFailure().isEmpty()) {
      console.message(who + state.getFailure());
      return Outcome.FAILED;
    }
    if (!lost && state.getDamage().getUnreachableChunks() > 0) {
      console.message(
          who
              + Numbers.grouped(state.getDamage().getUnreachableChunks())
              + " chunks could not be checked: a member or the database does not respond");
      return Outcome.FAILED;
    }
    return lost || state.getCorrupt() > state.getHealed() ? Outcome.CORRUPT : Outcome.WHOLE;
  }

  private static ScrubResponse ask(NodeClient client, boolean start) {
    return client.call(
        ObservationServiceGrpcClient.Scrub, ScrubRequest.newBuilder().setStart(start).build());
  }

  private static String line(ScrubResponse scrub) {
    if (scrub.getRound() == 0) {
      return "no round since the node started; "
          + Numbers.grouped(scrub.getChunksStored())
          + " chunks";
    }
    return Numbers.grouped(scrub.getChunks())
        + (scrub.getRunning() ? " of " + Numbers.grouped(scrub.getChunksStored()) : "")
        + " chunks read, "
        + Numbers.bytes(scrub.getBytes())
        + ", "
        + Numbers.grouped(scrub.getCorrupt())
        + " corrupt, "
        + Numbers.grouped(scrub.getHealed())
        + " of them healed";
  }
}
