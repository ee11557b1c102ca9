package org.mesohub.cli.admin;

import io.vertx.grpc.common.GrpcStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.MemberFolder;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.Retries;
import org.mesohub.cli.option.ConnectionOptions;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.proto.v1.AddNodeRequest;
import org.mesohub.proto.v1.ClusterServiceGrpcClient;
import org.mesohub.proto.v1.InviteNodeRequest;
import org.mesohub.proto.v1.IssuedSecret;
import org.mesohub.proto.v1.NodeAddresses;
import org.mesohub.proto.v1.NodeChange;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.RemoveNodeRequest;
import org.mesohub.proto.v1.SettingsServiceGrpcClient;
import org.mesohub.proto.v1.StatusRequest;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code node} command: adds members to a running cluster and removes them. */
@Command(
    name = "node",
    description = "Add a node to a running cluster, or remove one.",
    subcommands = RenumberCommand.class,
    synopsisSubcommandLabel = "(invite | add | remove | renumber)")
public final class NodeCommand implements Runnable {
  private static final long PAUSE_MS = 1_000;

  /** Failed attempts to invite, each followed by a pause, while the node restarts. */
  private static final int FAILURES_MAX = 60;

  /** The advice of {@code status}. */
  static final String NO_LEADER =
      "no leader: start a majority of the members; if they are permanently lost, see 'mesohub recover'";

  final Console console;

  public NodeCommand(Console console) {
    this.console = console;
  }

  @Override
  public void run() {
    throw CliException.usage("missing subcommand; see: mesohub node --help");
  }

  @Command(
      name = "invite",
      mixinStandardHelpOptions = true,
      description = {
        "Print an invitation for one new member, which starts with 'serve --join'.",
        "A standalone node first restarts as a cluster of one."
      })
  int invite(
      @Mixin ConnectionOptions connection,
      @Mixin InvitationOptions options,
      @Parameters(
              paramLabel = "ID",
              arity = "0..1",
              defaultValue = "",
              description = "Id of the new member (default: node2, node3 and so on).")
          String id,
      @Option(
              names = "--host",
              paramLabel = "NAME",
              defaultValue = "",
              description =
                  "Where members reach the inviting node, while it is the only one (default: the address on which it listens).")
          String host) {
    var request =
        InviteNodeRequest.newBuilder()
            .setNode(id)
            .setHost(host)
            .addAllAddresses(options.addresses)
            .setValidSeconds(options.validSeconds())
            .build();
    try (NodeClient client = connection.connect(console)) {
      boolean restarted = false;
      for (int failures = 0; ; ) {
        try {
          IssuedSecret issued = client.call(SettingsServiceGrpcClient.InviteNode, request);
          if (!issued.getToken().isEmpty()) {
            return InvitationOptions.print(issued, console);
          }
          if (restarted) {
            throw CliException.refused(
                "the node did not start as a member, and runs as before: see its log");
          }
          restarted = true;
          console.message(issued.getText());
        } catch (CallException e) {
          boolean neverReached = !restarted && e.kind() == CallException.Kind.UNREACHABLE;
          if (neverReached || !e.kind().retryable() || ++failures > FAILURES_MAX) {
            throw e;
          }
          client.moveOn();
        }
        Retries.sleep(PAUSE_MS);
      }
    }
  }

  @Command(
      name = "add",
      mixinStandardHelpOptions = true,
      description = {
        "Add a node as a member, or update its addresses.",
        "Waits until the node is running, has caught up and has become a voter."
      })
  int add(
      @Mixin ConnectionOptions connection,
      @Parameters(
              paramLabel = "FILE",
              description =
                  "Configuration of the node, whose own entry in cluster.members is used; or an invited member's data folder.")
          Path file,
      @Option(names = "--no-wait", description = "Do not wait until the node is a voter.")
          boolean noWait) {
    Member self = self(file);
    var request =
        AddNodeRequest.newBuilder()
            .setNode(
                NodeAddresses.newBuilder()
                    .setId(self.id())
                    .setNumber(self.number())
                    .setHost(self.host())
                    .setDiscoveryPort(self.discoveryPort())
                    .setBusPort(self.busPort())
                    .setInternalPort(self.internalPort())
                    .setPublicAddress(self.publicAddress())
                    .setContact(self.contact()))
            .build();
    try (NodeClient client = connection.connect(console)) {
      return follow(
          client, noWait, () -> client.call(ClusterServiceGrpcClient.AddNode, request), "");
    }
  }

  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description = {
        "Remove a member: its chunks are first copied to other members, then it leaves the"
            + " voters.",
        "The member need not be running. Waits until it is removed; safe to repeat."
      })
  int remove(
      @Mixin ConnectionOptions connection,
      @Parameters(paramLabel = "ID", description = "Id of the member.") String id,
      @Option(
              names = "--force",
              description = "Remove immediately; chunks that only this member has are lost.")
          boolean force,
      @Option(names = "--no-wait", description = "Do not wait until the member is removed.")
          boolean noWait) {
    var request = RemoveNodeRequest.newBuilder().setNode(id).setForce(force).build();
    try (NodeClient client = connection.connect(console)) {
      return follow(
          client,
          noWait,
          () -> client.call(ClusterServiceGrpcClient.RemoveNode, request),
          "node " + id + " is no longer a member; stop it, and remove its data folder");
    }
  }

  private static Member self(Path file) {
    Members members;
    try {
      members = Files.isDirectory(file) ? invitedMembers(file) : ConfigFile.members(file);
    } catch (IOException e) {
      throw CliException.usage("cannot read the membership in " + file + ": " + e.getMessage());
    } catch (ConfigException e) {
      throw CliException.of(e);
    }
    if (members == null) {
      throw CliException.usage(
          file + " has no cluster.members; expected the new node itself and some of the members");
    }
    return members.self();
  }

  private static Members invitedMembers(Path data) throws IOException {
    var record = new MemberFolder(data).read();
    if (record == null) {
      throw new IOException("give an invited member's data folder as its owner, or a YAML file");
    }
    return MemberFolder.members(record);
  }

  /**
   * Repeats a call until what it asks for is done, and tells whenever something else is waited for.
   * Gives up when calls have failed for the time of {@code --timeout}.
   *
   * @param whenGone what is said when it is found no more after it was under way; empty: a failure
   */
  private int follow(
      NodeClient client, boolean noWait, Supplier<NodeChange> call, String whenGone) {
    String told = "";
    boolean begun = false;
    long answeredNanos = System.nanoTime();
    while (true) {
      try {
        NodeChange change = call.get();
        answeredNanos = System.nanoTime();
        begun = true;
        if (change.getDone() || noWait) {
          console.line(change.getText());
          return ExitCode.OK;
        }
        if (!change.getText().equals(told)) {
          told = change.getText();
          console.message(told);
        }
      } catch (CallException e) {
        if (begun && !whenGone.isEmpty() && e.status().equals(GrpcStatus.NOT_FOUND.name())) {
          console.line(whenGone);
          return ExitCode.OK;
        }
        if (e.status().equals(GrpcStatus.UNIMPLEMENTED.name())) {
          throw CliException.refused(
              "the node is standalone; use mesohub node invite, or configure cluster.members first");
        }
        begun |= e.kind() == CallException.Kind.INDETERMINATE;
        boolean nothingBegun = !begun && e.kind() == CallException.Kind.UNREACHABLE;
        if (nothingBegun || !e.kind().retryable()) {
          throw e.ofChange();
        }
        boolean hasNoLeader = hasNoLeader(client);
        String cause = hasNoLeader ? NO_LEADER : String.valueOf(e.getMessage());
        long failingMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - answeredNanos);
        if (failingMs + PAUSE_MS >= client.silenceMax().toMillis()) {
          if (begun) {
            throw CallException.lost(cause).ofChange();
          }
          if (!cause.equals(told)) {
            console.message(cause);
          }
          return ExitCode.UNAVAILABLE;
        }
        // A change that is under way may itself cause an election.
        if (hasNoLeader && !begun && !cause.equals(told)) {
          told = cause;
          console.message(cause + "; waiting until --timeout");
        }
        client.moveOn();
      }
      Retries.sleep(PAUSE_MS);
    }
  }

  /** False if the node does not respond. */
  private static boolean hasNoLeader(NodeClient client) {
    try {
      return client
          .call(ObservationServiceGrpcClient.Status, StatusRequest.getDefaultInstance())
          .getLeader()
          .isEmpty();
    } catch (CallException e) {
      return false;
    }
  }
}
