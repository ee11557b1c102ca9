package org.mesohub.cluster.raft.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import jdk.jfr.Event;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.RaftFixture;
import org.mesohub.cluster.raft.ReplicatedLog;
import org.mesohub.cluster.raft.Trio;
import org.mesohub.cluster.raft.ratis.RatisSettings;

/** Ratis behaviour that the log relies on: docs/development/dependencies.md. */
class RatisAssumptionsIT {
  private static final List<String> VOTERS = List.of("n1", "n2", "n3");

  /** Enough that an asynchronous sync would not finish in time for every one. */
  private static final long CALLS = 50;

  @TempDir Path folder;

  @Test
  void theDesignNoteCoversThisVersion() throws IOException {
    var pom = new Properties();
    try (InputStream in =
        RaftServer.class.getResourceAsStream(
            "/META-INF/maven/org.apache.ratis/ratis-server/pom.properties")) {
      pom.load(in);
    }

    assertThat(Files.readAllLines(Path.of("docs/development/dependencies.md")))
        .as("review the assumptions without a test, then update the note's heading")
        .contains("## Ratis " + pom.getProperty("version"));
  }

  @Test
  void aLeaderSyncsBeforeItAcknowledges() throws Exception {
    try (RaftFixture node = RaftFixture.start(config())) {
      node.submit("creates the segment");

      assertEachCallSyncs(
          "log_inprogress", n -> assertThat(node.submit("synced")).isEqualTo(n + 1));
    }
  }

  @Test
  void aFollowerSyncsBeforeItAcknowledges() throws Exception {
    try (var follower = new BareFollower(VOTERS)) {
      follower.append(entry(1, 0, 10));

      assertEachCallSyncs(
          "log_inprogress", index -> assertThat(follower.append(entry(1, index, 10))).isTrue());
    }
  }

  @Test
  void aVoteIsSyncedAndItsTermVisibleBeforeTheReply() throws Exception {
    try (var follower = new BareFollower(VOTERS)) {
      assertEachCallSyncs(
          "raft-meta",
          term -> {
            assertThat(follower.votesFor("n2", term)).isTrue();
            assertThat(follower.division().getInfo().getCurrentTerm()).isEqualTo(term);
          });

      assertThat(HardStateRecovery.term(config().groupFolder())).hasValue(CALLS);
      assertThat(HardStateRecovery.voteFile(config().groupFolder()))
          .content()
          .contains("votedFor=n2");
    }
  }

  @Test
  void aRewrittenHardStateIsHonoured() throws Exception {
    new BareFollower(VOTERS).close();
    HardStateRecovery.resumeInLaterTerm(config().groupFolder(), "n1", 7, 0);
    long term = HardStateRecovery.term(config().groupFolder()).orElseThrow();

    try (var follower = new BareFollower(VOTERS)) {
      assertThat(follower.division().getInfo().getCurrentTerm())
          .isEqualTo(term)
          .isGreaterThan(1L << 32);
      assertThat(follower.votesFor("n2", term)).isFalse();
      assertThat(follower.votesFor("n2", term + 1)).isTrue();
    }
  }

  @Test
  void aServerWithoutAConfigurationDoesNotVote() throws Exception {
    try (var joining = new BareFollower(List.of())) {
      assertThatThrownBy(() -> joining.votesFor("n2", 7))
          .isInstanceOf(ServerNotReadyException.class);
    }
  }

  @Test
  void theScannerReadsTheSegmentsThatRatisWrites() throws Exception {
    LogEntryProto closed = entry(1, 0, 300);
    LogEntryProto open = entry(2, 1, 10);
    try (var follower = new BareFollower(VOTERS)) {
      follower.append(closed);
      follower.append(open); // a new term starts a new segment

      var files = LogFiles.segments(config().groupFolder());
      assertThat(files).extracting(file -> file.lastIndex()).containsExactly(0L, -1L);
      assertThat(LogSegmentScanner.intactEntries(Files.readAllBytes(files.get(0).path())))
          .containsExactly(closed);
      byte[] bytes = Files.readAllBytes(files.get(1).path());
      LogSegmentScanner scanned = LogSegmentScanner.of(bytes);
      assertThat(LogSegmentScanner.entries(bytes, scanned.end())).containsExactly(open);
      assertThat(scanned.end()).as("space is preallocated").isLessThan(bytes.length);
      assertThat(scanned.tail()).as("with zeros").isEqualTo(LogSegmentScanner.Tail.NOTHING);
      assertThat(HardStateRecovery.term(config().groupFolder())).hasValue(2);
    }
  }

  @Test
  void aRestoredCommitIndexReplaysTheLargestEntryWithoutALeader() throws Exception {
    LogEntryProto largest = entry(1, 0, BatchFrame.BYTES_MAX);
    try (var follower = new BareFollower(VOTERS)) {
      follower.append(largest);
      follower.append(entry(1, 1, 10));
    }

    try (var follower = new BareFollower(VOTERS)) {
      assertThat(follower.division().getRaftLog().getLastCommittedIndex()).isEqualTo(-1);
      follower.division().getRaftLog().updateCommitIndex(0, 0, false);

      assertThat(follower.firstApplied.get(1, TimeUnit.MINUTES)).isEqualTo(largest);
      assertThat(follower.division().getRaftLog().getLastCommittedIndex()).isZero();
    }
  }

  @Test
  @Tag("long")
  void aFailedLogWriteIsReportedAndNotAcknowledged() throws Exception {
    try (RaftFixture node = RaftFixture.start(config())) {
      node.submit("creates the segment");
      assertThat(node.log())
          .extracting("division.state.log")
          .extracting(log -> ((Supplier<?>) log).get())
          .extracting(
              "fileLogWorker.out.out.fileChannel",
              InstanceOfAssertFactories.type(FileChannel.class))
          .actual()
          .close();

      assertThatThrownBy(() -> node.submit("fails")).isInstanceOf(LogException.class);
      assertThat(node.log().stopped().get(1, TimeUnit.MINUTES).why()).contains("cannot write");
    }
  }

  @Test
  @Tag("long")
  void aFailedSegmentRollStopsTheLog() throws Exception {
    try (RaftFixture node = RaftFixture.start(config())) {
      Path current = config().groupFolder().resolve(LogFiles.CURRENT);
      Files.move(current, folder.resolve("moved"));

      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 5; i++) { // more than a segment holds
                  node.submit("x".repeat(ReplicatedLog.ENTRY_BYTES_MAX));
                }
              })
          .isInstanceOf(LogException.class);
      assertThat(node.log().stopped()).succeedsWithin(1, TimeUnit.MINUTES);
    }
  }

  @Test
  void matchIndicesAreInTheOrderOfTheFollowers() throws Exception {
    try (Trio trio = Trio.steady(folder)) {
      String first = trio.awaitLeader().id;
      Trio.Node stopped = trio.nodes.get(first.equals("n1") ? "n2" : "n1");
      stopped.crash();
      trio.submit("missed");

      Trio.Node leader = trio.awaitLeader();
      long committed = leader.log.status().commitIndex();
      assertThat(leader.log.progress().followers())
          .hasSize(2)
          .allSatisfy((id, follower) ->
              assertThat(follower.matchIndex() < committed)
                  .as("%s lags", id)
                  .isEqualTo(id.equals(stopped.id)));
    }
  }

  private RaftConfig config() {
    return RaftConfig.alone("n1", "uni", folder);
  }

  private static LogEntryProto entry(long term, long index, int bytes) {
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setStateMachineLogEntry(
            StateMachineLogEntryProto.newBuilder()
                .setClientId(ClientId.randomId().toByteString())
                .setLogData(ByteString.copyFromUtf8("x".repeat(bytes))))
        .build();
  }

  /** The duration of a call on the flight recorder's clock. */
  private static final class CallSpan extends Event {}

  /** Makes calls numbered from 1 and asserts that a file of this test is synced within each. */
  private void assertEachCallSyncs(String fileName, ThrowingConsumer<Long> call)
      throws IOException {
    Path dump = folder.resolve("syncs.jfr");
    try (var recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.enable(CallSpan.class);
      recording.start();
      for (long n = 1; n <= CALLS; n++) {
        var span = new CallSpan();
        span.begin();
        call.accept(n);
        span.commit();
      }
      recording.stop();
      recording.dump(dump);
    }
    List<RecordedEvent> events = RecordingFile.readAllEvents(dump);
    List<RecordedEvent> spans = events.stream().filter(event -> !event.hasField("path")).toList();
    assertThat(spans).hasSize((int) CALLS);
    for (RecordedEvent span : spans) {
      assertThat(events)
          .filteredOn(event -> event.hasField("path"))
          .filteredOn(sync -> !sync.getStartTime().isBefore(span.getStartTime()))
          .filteredOn(sync -> !sync.getEndTime().isAfter(span.getEndTime()))
          .extracting(sync -> sync.getString("path"))
          .as("files synced during a call")
          .anySatisfy(path -> assertThat(path).contains(folder.getFileName().toString(), fileName));
    }
  }

  /** Ratis server n1 with the product's settings and no elections; the test plays its peers. */
  private final class BareFollower implements AutoCloseable {
    final CompletableFuture<LogEntryProto> firstApplied = new CompletableFuture<>();
    private final RaftGroupId group = RaftGroupId.valueOf(config().groupId());
    private final RaftServer server;

    BareFollower(List<String> voters) throws IOException {
      RaftProperties settings = RatisSettings.of(config());
      Rpc.setTimeoutMin(settings, TimeDuration.ONE_DAY);
      Rpc.setTimeoutMax(settings, TimeDuration.ONE_DAY.multiply(2));
      Rpc.setFirstElectionTimeoutMin(settings, TimeDuration.ONE_DAY);
      Rpc.setFirstElectionTimeoutMax(settings, TimeDuration.ONE_DAY.multiply(2));
      List<RaftPeer> peers =
          voters.stream().map(id -> RaftPeer.newBuilder().setId(id).build()).toList();
      server =
          RaftServer.newBuilder()
              .setServerId(RaftPeerId.valueOf("n1"))
              .setGroup(RaftGroup.valueOf(group, peers))
              .setProperties(settings)
              .setOption(RaftStorage.StartupOption.RECOVER)
              .setStateMachine(
                  new BaseStateMachine() {
                    @Override
                    public CompletableFuture<Message> applyTransaction(TransactionContext next) {
                      firstApplied.complete(next.getLogEntry());
                      return super.applyTransaction(next);
                    }
                  })
              .build();
      server.start();
    }

    RaftServer.Division division() throws IOException {
      return server.getDivision(group);
    }

    /** Appends an uncommitted entry as leader n2; returns whether it was acknowledged. */
    boolean append(LogEntryProto entry) throws IOException {
      var request =
          AppendEntriesRequestProto.newBuilder()
              .setServerRequest(from("n2"))
              .setLeaderTerm(entry.getTerm())
              .setLeaderCommit(-1)
              .addEntries(entry);
      TermIndex previous = division().getRaftLog().getLastEntryTermIndex();
      if (previous != null) {
        request.setPreviousLog(previous.toProto());
      }
      return server.appendEntries(request.build()).getResult() == AppendResult.SUCCESS;
    }

    boolean votesFor(String candidate, long term) throws IOException {
      return server
          .requestVote(
              RequestVoteRequestProto.newBuilder()
                  .setServerRequest(from(candidate))
                  .setCandidateTerm(term)
                  .setCandidateLastEntry(TermIndex.valueOf(1, 0).toProto())
                  .build())
          .getServerReply()
          .getSuccess();
    }

    private RaftRpcRequestProto.Builder from(String peer) {
      return RaftRpcRequestProto.newBuilder()
          .setRequestorId(RaftPeerId.valueOf(peer).toByteString())
          .setReplyId(server.getId().toByteString())
          .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.toByteString()));
    }

    @Override
    public void close() throws IOException {
      server.close();
    }
  }
}
