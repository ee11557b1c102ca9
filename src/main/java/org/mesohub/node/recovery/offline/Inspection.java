package org.mesohub.node.recovery.offline;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.cluster.raft.LogBootstrap;
import org.mesohub.cluster.raft.LogSalvage;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.node.recovery.Checkpoints;
import org.mesohub.node.recovery.CommitMark;
import org.mesohub.node.recovery.FolderOwner;
import org.mesohub.node.recovery.LogEvidence;
import org.mesohub.node.recovery.offline.RecoveryPlan.StoreAction;
import org.mesohub.observation.ClockReading;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.FutureTimes;
import org.mesohub.storage.catalog.Restorations;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Roster;
import org.mesohub.storage.store.ChunkCarver;
import org.mesohub.storage.store.EmbeddedMongo;
import org.mesohub.storage.store.StoreException;

/** Reads the data of a stopped node, changes none of it, and plans its recovery. Blocks. */
final class Inspection {
  private static final int DAYS_NAMED = 10;

  private final Vertx vertx;
  private final NodeConfig config;
  private final Path data;
  private final @Nullable Path otherLog;
  private final boolean trustsClock;
  private final List<String> problems = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<String> actions = new ArrayList<>();
  private final List<String> losses = new ArrayList<>();
  private StoreFindings found = StoreFindings.NONE;
  private StoreAction storeAction = StoreAction.NONE;
  private boolean pin;

  /**
   * @param otherLog a folder {@code raft} to recover from, whatever the store says; null: none
   * @param trustsClock whether commits that lie in the future are dated back
   */
  Inspection(Vertx vertx, NodeConfig config, @Nullable Path otherLog, boolean trustsClock) {
    this.trustsClock = trustsClock;
    this.vertx = vertx;
    this.config = config;
    this.data = config.data();
    this.otherLog = otherLog;
  }

  /** Fails with IllegalStateException where nothing may be recovered, and says why. */
  RecoveryPlan plan() throws IOException {
    try (OfflineStore store = openStore()) {
      FolderOwner owner =
          Ownership.of(config, found.completedOwner(config.nodeId()))
              .orElseThrow(() ->
                  new IllegalStateException(
                      "neither %s nor the store names a cluster: check 'data', or set cluster.id"
                          .formatted(data)));
      boolean rewriteOwner = checkOwner(owner);
      RaftConfig log = RaftConfig.alone(owner.node(), owner.cluster(), data);
      LogSalvage salvage = LogSalvage.of(log.raftFolder(), log);
      CatalogueChoice choice = choose(log, salvage);
      Optional<CatalogueImage> replacement = planLog(log, salvage, choice);
      ChunkSurvey chunks = survey(store, choice.image());
      Optional<String> abandoned =
          new StoreLocation(config).abandoned(storeAction == StoreAction.NONE ? store : null);
      if (abandoned.isPresent()) {
        actions.add("use the configured store from now on");
        losses.add(abandoned.get());
      }
      if (storeAction == StoreAction.REBUILD) {
        actions.add(
            format(
                "copy the %,d intact chunks into a new store file; rejected rows are not copied",
                chunks.intact().size()));
      }
      if (!actions.isEmpty()) {
        actions.add("keep every replaced file in " + data.resolve("set-aside"));
      }
      return new RecoveryPlan(
          owner,
          rewriteOwner,
          storeAction,
          chunks.intact(),
          replacement,
          pin,
          new Recovery.Report(
              owner + " in " + data, problems, notes, actions, losses, chunks.lost()));
    }
  }

  /** Null for an embedded store that is absent or cannot be read. */
  private @Nullable OfflineStore openStore() throws IOException {
    Path folder = OfflineStore.folder(config);
    boolean embedded = config.mongoUri() == null;
    if (embedded) {
      Optional<String> label = EmbeddedMongo.formatProblem(folder);
      label.ifPresent(problem -> relabel(problem, "write the FORMAT file of " + folder));
      if (!Files.exists(EmbeddedMongo.dataFile(folder))) {
        notes.add("there is no store file in " + folder);
        return null;
      }
    }
    OfflineStore store = null;
    try {
      store = OfflineStore.inspect(vertx, config);
      found = StoreFindings.of(store);
      return store;
    } catch (RuntimeException e) {
      if (store != null) {
        store.close();
      }
      if (!embedded || e instanceof Checkpoints.LaterFormat) {
        throw e;
      }
      rebuild("the store in %s cannot be read (%s)".formatted(folder, cause(e)));
      return null;
    }
  }

  private static String cause(Throwable failure) {
    Throwable cause = failure instanceof StoreException ? failure.getCause() : null;
    return String.valueOf((cause == null ? failure : cause).getMessage());
  }

  private void relabel(String problem, String action) {
    problems.add(problem);
    actions.add(action);
    storeAction = storeAction == StoreAction.NONE ? StoreAction.RELABEL : storeAction;
  }

  private void rebuild(String problem) {
    problems.add(problem);
    storeAction = StoreAction.REBUILD;
  }

  /** Gives whether {@code node.properties} must be written. */
  private boolean checkOwner(FolderOwner owner) throws IOException {
    if (found.owner().isPresent() && !found.owner().get().equals(owner)) {
      if (config.mongoUri() == null) {
        rebuild("the store is recorded as belonging to " + found.owner().get());
        found = StoreFindings.NONE;
      } else { // Ownership has already refused the database of another node.
        relabel("the database's owner record is damaged", "record the owner in the store");
      }
    } else if (found.owner().isEmpty() && found.hasChunks()) {
      relabel("the store has no owner record", "record the owner in the store");
    }
    boolean wrong = !FolderOwner.read(data).equals(Optional.of(owner));
    if (wrong) {
      problems.add("node.properties is missing, damaged or belongs to another node");
      actions.add("write node.properties");
    }
    return wrong;
  }

  private CatalogueChoice choose(RaftConfig log, LogSalvage salvage) throws IOException {
    if (otherLog != null) {
      CatalogueChoice named = CatalogueChoice.of(LogSalvage.of(otherLog, log));
      if (named.isEmpty()) {
        throw new IllegalStateException(
            "%s holds no usable log of cluster %s: specify a 'raft' folder of this node, such as set-aside/TIME/raft"
                .formatted(otherLog, log.clusterId()));
      }
      return new CatalogueChoice(named.image(), "the log in " + otherLog, Optional.empty());
    }
    return found.checkpoint().isPresent()
        ? CatalogueChoice.of(salvage, found.checkpoint().get())
        : CatalogueChoice.of(salvage);
  }

  /** The catalogue of the log that is to replace the node's; empty when that stays. */
  private Optional<CatalogueImage> planLog(
      RaftConfig log, LogSalvage salvage, CatalogueChoice choice) throws IOException {
    Optional<CommitMark> mark = CommitMark.read(data);
    boolean hasChunks =
        found.hasChunks()
            || (storeAction == StoreAction.REBUILD
                && !new ChunkCarver(OfflineStore.folder(config)).isEmpty());
    var evidence = new LogEvidence(mark, found.heads().stream().findFirst(), hasChunks);
    Roster roster = latestRoster(choice.image().state());
    Members members = members(roster);
    boolean hasOthers = members != null && !members.others().isEmpty();
    List<String> damage =
        LogBootstrap.problems(log, !hasOthers, evidence.list(), evidence.hasData());
    problems.addAll(damage);
    long nowMicros = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    boolean datesBack = checkClock(choice.image().state(), nowMicros);
    if (members != null && hasOthers) {
      Optional<String> leader = LeaderProbe.find(vertx, config, log.clusterId(), members);
      if (leader.isPresent() && datesBack) {
        throw new IllegalStateException(
            "node %s leads the cluster: stop all members, and run this on the one with the highest commit"
                .formatted(leader.get()));
      }
      if (leader.isPresent()) {
        notes.add(
            "node %s leads the cluster, so it has a quorum: start this node, and it gets the log and missing chunks from the others"
                .formatted(leader.get()));
        return Optional.empty();
      }
      planClusterOfOne(members, choice);
    } else if (damage.isEmpty() && otherLog == null && !datesBack) {
      notes.add("the log is intact: " + describe(choice.image().state()));
      return Optional.empty();
    }
    accountForLosses(evidence, salvage, choice, log);
    long term = Math.max(salvage.lastTerm(), evidence.lastTerm());
    CatalogueImage image = choice.image();
    if (datesBack) {
      actions.add("give all commits that lie in the future the time " + time(nowMicros));
      actions.add("end the invitations that have not been used");
      var times = new FutureTimes(nowMicros, new FutureSettings(nowMicros));
      image = new CatalogueImage(image.history(), times.mend(image.state()));
    }
    boolean mayLoseCommits = hasOthers || !damage.isEmpty() || otherLog != null;
    // A catalogue without commits stays empty, so that a backup can be restored into it.
    if (mayLoseCommits && image.state().commit() > 0) {
      actions.add("skip the commit numbers that may have been used");
      CatalogueState state = Restorations.recover(image.state(), evidence.lastCommit(), nowMicros);
      image = new CatalogueImage(image.history(), state);
    }
    return Optional.of(NewLog.image(image, log.clusterId(), term, members, roster, Instant.now()));
  }

  /** Returns whether commits are to be dated back. */
  private boolean checkClock(CatalogueState state, long nowMicros) {
    if (state.timeMicros() <= nowMicros + ClockReading.TOLERANCE_MICROS) {
      return false;
    }
    if (trustsClock && ClockReading.of(nowMicros).isBehind()) {
      throw new IllegalStateException(
          "this machine's clock says %s: set it, and the node needs no recovery"
              .formatted(time(nowMicros)));
    }
    String finding =
        "the log is dated %s, but this machine's clock says %s"
            .formatted(time(state.timeMicros()), time(nowMicros));
    if (trustsClock) {
      problems.add(finding);
    } else {
      notes.add(finding + ": set the clock, or if it is right, add --clock");
    }
    return trustsClock;
  }

  private Roster latestRoster(CatalogueState state) {
    Roster filed = LogBootstrap.roster(data);
    return filed.epoch() > state.roster().epoch() ? filed : state.roster();
  }

  /** Null for a node that is configured to run alone. */
  private @Nullable Members members(Roster roster) {
    Members configured = config.cluster().members();
    return configured == null || roster.isNone()
        ? configured
        : Members.of(configured.self(), roster);
  }

  private void planClusterOfOne(Members members, CatalogueChoice choice) {
    String others = members.others().stream().map(Member::id).collect(Collectors.joining(", "));
    if (choice.isEmpty()) {
      throw new IllegalStateException(
          "this node has no catalogue: run 'mesohub recover' on another member (%s), or restore a backup into a new cluster"
              .formatted(others));
    }
    problems.add(
        "none of the other members (%s) is the leader or can be reached".formatted(others));
    actions.add(
        "make this node a cluster of one, to which nodes can be added; %s will be fenced"
            .formatted(others));
    losses.add(
        "whatever the other members committed after %s; continue only if they are permanently lost or stopped for this recovery, and on the member with the highest commit"
            .formatted(position(choice.image().state())));
  }

  private void accountForLosses(
      LogEvidence evidence, LogSalvage salvage, CatalogueChoice choice, RaftConfig log) {
    CatalogueState state = choice.image().state();
    actions.add(
        choice.isEmpty()
            ? "begin a new, empty log"
            : "write a new log from %s: %s".formatted(choice.source(), describe(state)));
    int before = losses.size();
    Optional<CommitMark> mark = evidence.mark();
    long known = evidence.lastCommit();
    if (choice.isEmpty()) {
      losses.add(
          "everything: no intact snapshot, log or checkpoint references the chunks. Put raft/"
              + " back, or restore a backup after this");
    } else if (evidence.list().stream()
        .anyMatch(one -> one.history().conflictsWith(choice.image().history()))) {
      losses.add(
          "the present catalogue (commit %d), which has a different history".formatted(known));
    } else if (known > state.commit()) {
      losses.add(lostCommits(state, known, mark));
    } else if (mark.isEmpty() && otherLog == null) {
      losses.add(
          "any commit after %s; without the commit mark it is not known whether there was one"
              .formatted(position(state)));
    } else if (otherLog == null
        && mark.filter(last -> last.commit() < state.commit()).isPresent()) {
      losses.add(
          "any commit after %s; the commit mark is older, so it is not known whether there was one"
              .formatted(position(state)));
    }
    choice
        .rival()
        .ifPresent(rival ->
            losses.add(
                "the log in %1$s, which has a different history from the store (%2$s); to use it instead, add --log %1$s"
                    .formatted(log.raftFolder(), describe(rival.state()))));
    int stranded = salvage.entriesAfter(choice.image().history().lastIndex());
    if (stranded > 0 && choice.rival().isEmpty() && otherLog == null) {
      losses.add(
          format("%,d intact log entries that follow a lost one and depend on it", stranded));
    }
    pin = losses.size() > before;
    if (found.isJournalCut() && choice.source().startsWith(CatalogueChoice.CHECKPOINT)) {
      losses.add("the older records of 'mesohub commits', which are damaged; their rows are kept");
    }
    if (pin) {
      actions.add("protect the present chunks from garbage collection while the old log is kept");
    }
  }

  private static String lostCommits(CatalogueState state, long known, Optional<CommitMark> mark) {
    String commits =
        known == state.commit() + 1
            ? "commit " + known
            : "commits %d to %d".formatted(state.commit() + 1, known);
    return mark.filter(last -> last.commit() == known)
            .map(last ->
                format(
                    "%s, acknowledged between %s and %s (the node had %,d rows, and will have %,d)",
                    commits,
                    time(state.timeMicros()),
                    time(last.timeMicros()),
                    last.rows(),
                    state.rows()))
            .orElse(commits + " and any later one")
        + "; put their files and repeat their deletions";
  }

  private ChunkSurvey survey(@Nullable OfflineStore store, CatalogueImage image) {
    boolean embedded = config.mongoUri() == null;
    boolean usable = store != null && storeAction != StoreAction.REBUILD;
    if (store != null && usable && embedded && image.history().lastIndex() >= 0) {
      try {
        store.checkpoints().write(image); // goes to memory only
      } catch (StoreException e) {
        if (e.reason() != StoreException.Reason.FULL) {
          rebuild("the store cannot be written (%s)".formatted(cause(e)));
        }
      }
    }
    var chunks =
        new ChunkSurvey(
            image.state(),
            store != null && usable ? store.chunks() : null,
            embedded ? OfflineStore.folder(config) : null);
    if (chunks.carved() > 0 && storeAction != StoreAction.REBUILD) {
      rebuild(
          format(
              "the store file holds %,d intact chunks that its index has lost", chunks.carved()));
    }
    if (chunks.lost() > 0) {
      problems.add(
          format("%,d chunks are missing or corrupt on this node", chunks.lost())
              + (chunks.damagedDays().isEmpty() ? "" : ", of " + named(chunks.damagedDays())));
    }
    return chunks;
  }

  private static String named(SortedSet<Day> days) {
    return days.stream().limit(DAYS_NAMED).map(Day::toString).collect(Collectors.joining(", "))
        + (days.size() > DAYS_NAMED ? format(" and %,d more days", days.size() - DAYS_NAMED) : "");
  }

  private static String describe(CatalogueState state) {
    return format("%s, %,d rows on %,d days", position(state), state.rows(), state.days().size());
  }

  private static String position(CatalogueState state) {
    return "commit %d as of %s".formatted(state.commit(), time(state.timeMicros()));
  }

  private static Instant time(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).truncatedTo(ChronoUnit.SECONDS);
  }

  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
