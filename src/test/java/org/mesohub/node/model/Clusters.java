package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.model.oracle.World.COPY;
import static org.mesohub.node.model.oracle.World.OWNER;
import static org.mesohub.node.model.oracle.World.PARTNER;
import static org.mesohub.node.model.oracle.World.PEER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.mesohub.api.config.ConfigException;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.alerts.Hook;
import org.mesohub.node.model.oracle.Span;
import org.mesohub.node.model.oracle.World;
import org.mesohub.proto.v1.CommitInfo;
import org.mesohub.proto.v1.CommitsRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerStatus;

/**
 * The product: the owner, a peer that forwards to it, a copy that pulls from it, and its partner.
 */
final class Clusters implements AutoCloseable {

  private static final Pattern EDIT_ID = Pattern.compile("\\bid (\\w+), commit");

  private static final String READ_IN_BACKGROUND = System.getProperty("model.readers", "");

  private final Path folder;
  private final Map<String, BackgroundReader> readers = new HashMap<>();
  private final Tally tally;
  private final Federation federation;
  private final Hook hook = new Hook();
  private final Map<String, HttpProbe> probes = new HashMap<>();
  private final Map<Integer, Long> commits = new HashMap<>();
  private final Map<Integer, String> editIds = new HashMap<>();
  private final List<String> commands = new ArrayList<>();

  /** The clock of all nodes starts at the last slot that can have a row. */
  private final AtomicLong clockOffsetMicros =
      new AtomicLong(Span.micros(Span.NOW - 1) - System.nanoTime() / 1_000);

  private boolean peerKnowsCopy;
  private String lastCommand = "";

  Clusters(Path folder, Tally tally) throws IOException {
    this.folder = folder;
    this.tally = tally;
    this.federation =
        new Federation(
            folder,
            List.of(OWNER, PEER, COPY, PARTNER, World.FARM),
            () -> clockOffsetMicros.get() + System.nanoTime() / 1_000);
  }

  Tally tally() {
    return tally;
  }

  /** The commands that were run so far. */
  List<String> commands() {
    return commands;
  }

  Client client(String cluster, boolean local) {
    return new Client(
        cluster,
        federation.at(cluster),
        probes.get(cluster),
        local,
        folder.resolve(cluster + "-export"),
        new ArrayList<>());
  }

  void start() throws ConfigException {
    for (String cluster : List.of(OWNER, COPY, PEER, PARTNER)) {
      restart(cluster);
    }
  }

  /** Waits until the copy and all digests are current. */
  void settle() throws InterruptedException {
    federation.settle();
  }

  void advanceClock(Duration duration) {
    clockOffsetMicros.addAndGet(duration.toNanos() / 1_000);
  }

  List<PeerStatus> peers(String cluster) {
    return federation.peers(cluster);
  }

  boolean isRunning(String cluster) {
    return federation.at(cluster) != null;
  }

  void stop(String cluster) {
    stopReading(cluster);
    federation.stop(cluster);
  }

  private void stopReading(String cluster) {
    BackgroundReader reader = readers.remove(cluster);
    if (reader != null) {
      reader.close();
    }
  }

  /** Starts or restarts a cluster. Only the partner lets a copy stand in for its source. */
  void restart(String cluster) throws ConfigException {
    var peers = new ArrayList<String>();
    if (cluster.equals(COPY)) {
      peers.add(federation.peer(OWNER, "pull: {networks: [], every: 1s}"));
    } else if (cluster.equals(PEER)) {
      peers.add(federation.peer(OWNER));
      if (peerKnowsCopy) {
        peers.add(federation.peer(COPY));
      }
    }
    String yaml =
        """
        compaction: {enabled: false}
        federation: {acceptDeletionsFrom: [%s], maxCopyAge: %s}
        alerts: [{name: frost, when: "%s", webhook: "%s"}]
        """
            .formatted(
                OWNER, cluster.equals(PARTNER) ? "1h" : "0s", FrostAlert.CONDITION, hook.url());
    stopReading(cluster);
    NodeFixture node = federation.start(cluster, yaml, peers.toArray(String[]::new));
    if (cluster.matches(READ_IN_BACKGROUND)) {
      readers.put(cluster, new BackgroundReader(node.port()));
    }
    probes.put(cluster, new HttpProbe(node.port()));
  }

  /** Switches the peer between asking the owner alone, and merging the owner with the copy. */
  void relink() throws ConfigException {
    peerKnowsCopy = !peerKnowsCopy;
    restart(PEER);
  }

  void compact(String cluster) {
    federation.at(cluster).compact();
  }

  /** Replaces the owner by a new node that is restored from its backup. */
  void restore() throws ConfigException {
    run(OWNER, "backup " + folder.resolve("backup")).succeeded();
    stop(OWNER);
    RecoveryRig.remove(folder.resolve(OWNER));
    restart(OWNER);
    run(OWNER, "restore " + folder.resolve("backup")).succeeded();
  }

  void put(Step step, String csv) throws IOException {
    commit(step, "put --strict " + file(step, csv));
  }

  Path file(Step step, String csv) throws IOException {
    return Files.writeString(folder.resolve(step.number() + ".csv"), csv);
  }

  /** Returns the id of the edit that the command makes at another cluster, if it makes one. */
  List<String> repeatLastCommand(String cluster) {
    return editIds(run(cluster, lastCommand).succeeded().text());
  }

  /** Reverts the commit of an earlier step, if that made one. */
  void revert(Step step, int earlier) {
    if (commits.containsKey(earlier)) {
      commit(step, "revert --yes --commit " + commits.get(earlier));
    }
  }

  /** The command that withdraws the edit of an earlier step. */
  String withdrawal(int earlier) {
    assertThat(editIds).as("the steps that printed the id of an edit").containsKey(earlier);
    return "station withdraw " + editIds.get(earlier);
  }

  /** Runs the command of a step, notes how to undo it, and returns its output. */
  String commit(Step step, String command) {
    long before = lastCommit(step);
    String output = run(step.organisation(), command).succeeded().text();
    List<Long> own = ownCommitsAfter(step, before);
    if (!own.isEmpty()) {
      // A join may be followed by a commit that corrects the rank of restored values.
      commits.put(
          step.number(), own.get(command.startsWith("station rename") ? 0 : own.size() - 1));
    }
    editIds(output).forEach(id -> editIds.put(step.number(), id));
    return output;
  }

  /** Runs a command that must be refused, and returns the message. */
  String refused(Step step, String command) {
    RecoveryRig.Ran ran = run(step.organisation(), command);
    assertThat(ran.code()).as("exit code of '%s': %s", command, ran.text()).isEqualTo(4);
    return ran.err();
  }

  /** In ascending order, without the commits of a copy, which arrive at any time. */
  private List<Long> ownCommitsAfter(Step step, long before) {
    var request = CommitsRequest.newBuilder().setFirstCommit(before + 1).build();
    NodeFixture node = federation.at(step.organisation());
    return NodeFixture.await(node.call(ObservationServiceGrpcClient.Commits, List.of(request)))
        .stream()
        .flatMap(response -> response.getCommitsList().stream())
        .filter(commit -> !commit.getKind().equals("copy"))
        .map(CommitInfo::getCommit)
        .sorted()
        .toList();
  }

  private long lastCommit(Step step) {
    return federation.at(step.organisation()).status().getCommit();
  }

  private static List<String> editIds(String output) {
    return EDIT_ID.matcher(output).results().map(id -> id.group(1)).toList();
  }

  RecoveryRig.Ran run(String cluster, String command) {
    lastCommand = command;
    commands.add(cluster + "$ mesohub " + command.replace(folder + "/", ""));
    return RecoveryRig.run(federation.at(cluster), command.split(" ", -1));
  }

  @Override
  public void close() {
    readers.values().forEach(BackgroundReader::close);
    try (hook) {
      federation.close();
    }
  }
}
