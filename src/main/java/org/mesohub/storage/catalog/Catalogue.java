package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Condemn;
import org.mesohub.proto.internal.v1.Conflict;
import org.mesohub.proto.internal.v1.DayDelta;
import org.mesohub.proto.internal.v1.DayInputs;
import org.mesohub.proto.internal.v1.Done;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Put;
import org.mesohub.proto.internal.v1.PutOutcome;
import org.mesohub.proto.internal.v1.Refused;
import org.mesohub.proto.internal.v1.Repeats;
import org.mesohub.proto.internal.v1.ReplaceRuns;
import org.mesohub.proto.internal.v1.Replayed;
import org.mesohub.proto.internal.v1.Token;
import org.mesohub.proto.internal.v1.TokenRecord;
import org.mesohub.storage.segment.ChunkId;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/**
 * The catalogue's transition function: (state, time, entry) → (state, answer). Deterministic,
 * without side effects.
 *
 * <p>Every entry that changes what readers see gets a commit number. Compaction and garbage
 * collection get none.
 */
public final class Catalogue {
  /** Entry format this release writes and the only one it reads. */
  public static final int FORMAT = 1;

  /** Outcome of one entry. */
  public record Transition(CatalogueState state, Applied answer) {}

  private Catalogue() {}

  /**
   * Applies an entry.
   *
   * @param timeMicros the leader's time stamp. The state's time never decreases; only a restored
   *     state can be ahead of the stamp.
   */
  public static Transition apply(CatalogueState state, long timeMicros, Entry entry) {
    if (entry.getFormat() != FORMAT) {
      throw new IllegalStateException(
          "log entry of format "
              + entry.getFormat()
              + ": this release supports format "
              + FORMAT
              + "; start the release that wrote it, or a newer one");
    }
    CatalogueState now = state.at(Math.max(timeMicros, state.timeMicros()));
    Transition applied = execute(now, entry);
    CatalogueState next = applied.state;
    if (next.commit() != now.commit() && !entry.hasRestorePart()) {
      CommitRecord record = CommitRecords.of(entry, next.commit(), next.timeMicros());
      next = next.withRetention(next.retention().recorded(record));
    }
    List<Repeats> repeats = entry.getRecord().getRepeatsList();
    if (!repeats.isEmpty() && applied.answer.hasDone()) {
      next =
          next.withRetention(next.retention().repeated(repeats, next.commit(), next.timeMicros()));
    }
    return new Transition(next, applied.answer);
  }

  private static Transition execute(CatalogueState now, Entry entry) {
    if (entry.hasHeededCommit() && now.edits().rebindsPutsAfter(entry.getHeededCommit())) {
      return conflict(now, "approvals or shifts changed concurrently");
    }
    return switch (entry.getCommandCase()) {
      case COMMIT_ROWS -> commitRows(now, entry.getCommitRows(), entry.getRecord());
      case COMMIT_EDITS -> commitRows(now, entry.getCommitEdits(), entry.getRecord());
      case COMMIT_REVIEW -> commitRows(now, entry.getCommitReview(), entry.getRecord());
      case DELETE_ROWS -> RowDeletions.apply(now, entry.getDeleteRows());
      case DELETE_COPIES -> RowDeletions.apply(now, entry.getDeleteCopies());
      case RETRACT_COPIES -> RowDeletions.apply(now, entry.getRetractCopies());
      case REVERT_ROWS -> RowReverts.apply(now, entry.getRevertRows());
      case REPLACE_RUNS -> replaceRuns(now, entry.getReplaceRuns());
      case CONDEMN -> condemn(now, entry.getCondemn());
      case COLLECTED -> collected(now, entry.getCollected().getChunksList());
      case PROBE -> done(now);
      case INIT -> init(now, entry.getInit().getCluster());
      case RAISE_FLOOR -> Floors.raise(now, entry.getRaiseFloor().getCommit());
      case DROP_TOMBSTONES -> Floors.drop(now, entry.getDropTombstones().getCommitsList());
      case RESTORE_PART -> Restores.part(now, entry.getRestorePart());
      case CHANGE_MEMBERS -> Rosters.change(now, entry.getChangeMembers());
      case SET_REGISTER -> Registers.set(now, entry.getSetRegister());
      case SET_SETTING -> Registers.set(now, entry.getSetSetting());
      case RENAME_NETWORK -> NetworkRename.apply(now, entry.getRenameNetwork());
      case SAVE_UPLOAD -> ObjectTransitions.save(now, entry.getSaveUpload());
      case COMMIT_OBJECT -> ObjectTransitions.commit(now, entry.getCommitObject());
      case DELETE_OBJECT -> ObjectTransitions.delete(now, entry.getDeleteObject());
      case FOLD_OBJECTS -> ObjectTransitions.fold(now, entry.getFoldObjects());
      case END_UPLOADS -> ObjectTransitions.end(now, entry.getEndUploads());
      case FORGET_TOKENS ->
          done(
              now.withTokens(
                  now.tokens().keep(entry.getForgetTokens().getKeep(), now.timeMicros())));
      case FORGET_MARKS ->
          done(
              now.withTokens(
                  now.tokens().forget(entry.getForgetMarks().getUpToUs(), now.timeMicros())));
      case DROP_DAMAGED -> DamageDrops.apply(now, entry.getDropDamaged());
      case COMMAND_NOT_SET ->
          throw new IllegalStateException(
              "log entry of a kind that this release does not know; start a newer release");
    };
  }

  /**
   * Commits rows and edits. Returns a conflict if a day, the edits or the garbage collection epoch
   * has changed since the commit was prepared.
   */
  private static Transition commitRows(
      CatalogueState state, CommitRows command, CommitRecord record) {
    Set<String> names = new HashSet<>();
    for (int i = 0; i < command.getPutsCount(); i++) {
      Put put = command.getPuts(i);
      if (put.hasToken()) {
        if (!names.add(put.getToken().getSequence() + " " + put.getToken().getClient())) {
          return refused(
              state, "INVALID", "two puts of one commit have the same token; send them separately");
        }
        Transition stopped = stopOnToken(state, put.getToken(), i);
        if (stopped != null) {
          return stopped;
        }
      }
    }
    String outdated =
        NameRegisters.outdated(
            state.registers(),
            command.hasBody() ? command.getNetworksList() : record.getNetworksList());
    if (outdated != null) {
      return refused(state, "UNAVAILABLE", "nothing was stored: " + outdated);
    }
    boolean changes = command.hasBody() || command.hasStations() || command.hasEdits();
    if (changes && command.getCondemnEpoch() != state.condemnEpoch()) {
      return conflict(state, "chunks were concurrently marked for garbage collection");
    }
    if (command.hasStations()
        && !ids(command.getStations().getBasisList()).equals(state.stationPages())) {
      return conflict(state, "station descriptions changed concurrently");
    }
    if (command.hasEdits()) {
      if (command.getEdits().getBasis() != state.edits().commit()) {
        return conflict(state, "records or rules of stations changed concurrently");
      }
      String refusal = state.edits().refusal(command.getEdits());
      if (refusal != null) {
        return refused(state, "INVALID", refusal);
      }
    }
    String moved = movedDay(state, command.getDaysList());
    if (moved == null && command.hasMoved()) {
      moved = RowDeletions.conflict(state, command.getMoved());
    }
    if (moved != null) {
      return conflict(state, moved);
    }
    CatalogueState next = changes ? state.committed() : state;
    if (command.hasMoved()) {
      next = RowDeletions.withoutRows(next, command.getMoved());
    }
    if (command.hasStations()) {
      next = next.withStationPages(ids(command.getStations().getPagesList()));
    }
    if (command.hasEdits()) {
      next = next.withEdits(command.getEdits());
    }
    next = withRun(next, command);
    TokenWindow tokens = next.tokens().expire(next.timeMicros());
    for (Put put : command.getPutsList()) {
      if (put.hasToken()) {
        PutOutcome outcome = put.getOutcome();
        boolean changed = outcome.getStored() + outcome.getCorrected() > 0;
        tokens =
            tokens.plus(
                TokenRecord.newBuilder()
                    .setToken(put.getToken())
                    .setTimeUs(next.timeMicros())
                    .setOutcome(outcome.toBuilder().setCommit(changed ? next.commit() : 0))
                    .build());
      }
    }
    return done(next.withTokens(tokens));
  }

  /** Adds the rows of a command, if it has any, to the state's last commit. */
  static CatalogueState withRun(CatalogueState state, CommitRows command) {
    if (!command.hasBody()) {
      return state;
    }
    var ref =
        new RunRef(state.commit(), state.timeMicros(), RunBodies.fromProto(command.getBody()));
    var references = new InlineChunks.Change();
    return state.withDays(addRun(state, ref, command, references), references);
  }

  private static TreePMap<Day, DayEntry> addRun(
      CatalogueState state, RunRef ref, CommitRows command, InlineChunks.Change references) {
    TreePMap<Day, DayEntry> days = state.days();
    for (DayDelta delta : command.getDaysList()) {
      if (!delta.getChanged()) {
        continue;
      }
      references.add(ref, 1);
      var day = new Day(delta.getEpochDay());
      DayEntry old = days.get(day);
      PVector<RunRef> runs = old == null ? TreePVector.empty() : old.runs();
      Superseded superseded = old == null ? Superseded.NONE : old.superseded();
      days =
          days.plus(
              day,
              new DayEntry(
                  state.commit(),
                  runs.plus(ref),
                  (old == null ? 0 : old.rows()) + delta.getRows(),
                  union(old, networks(delta, command.getNetworksList())),
                  delta.getSupersedes() ? superseded.by(state.commit()) : superseded,
                  old == null || old.emptied().isEmpty()
                      ? Collections.emptySortedSet()
                      : DayEntry.without(
                          old.emptied(), networks(delta, command.getNetworksList()))));
    }
    return days;
  }

  private static List<String> networks(DayDelta delta, List<String> names) {
    return BitSet.valueOf(delta.getNetworkBits().asReadOnlyByteBuffer()).stream()
        .mapToObj(names::get)
        .toList();
  }

  private static SortedSet<String> union(@Nullable DayEntry old, List<String> networks) {
    if (old != null && old.networks().containsAll(networks)) {
      return old.networks();
    }
    var all = new TreeSet<>(networks);
    if (old != null) {
      all.addAll(old.networks());
    }
    return all;
  }

  /**
   * The runs of a day without some of them.
   *
   * @param place the position of the first removed run; 0 if none was removed
   */
  private record Rest(PVector<RunRef> runs, int place) {
    /**
     * Removes {@code taken} from {@code runs}; null if one of them is missing. It takes one pass,
     * because a busy day has thousands of runs.
     */
    static @Nullable Rest of(List<RunRef> runs, List<RunRef> taken) {
      var missing = new HashSet<>(taken);
      Map<RunRef, Integer> times = new HashMap<>();
      taken.forEach(run -> times.merge(run, 1, Integer::sum));
      List<RunRef> left = new ArrayList<>();
      int place = -1;
      for (RunRef run : runs) {
        missing.remove(run);
        if (times.merge(run, -1, Integer::sum) < 0) {
          left.add(run);
        } else if (place < 0) {
          place = left.size();
        }
      }
      return missing.isEmpty() ? new Rest(TreePVector.from(left), Math.max(0, place)) : null;
    }
  }

  /**
   * Replaces the inputs of a compaction by its output. Returns a conflict if an input is no longer
   * listed.
   */
  private static Transition replaceRuns(CatalogueState state, ReplaceRuns command) {
    if (command.getCondemnEpoch() != state.condemnEpoch()) {
      return conflict(state, "chunks were concurrently marked for garbage collection");
    }
    List<RunRef> inputs =
        new ArrayList<>(command.getInputsList().stream().map(RunBodies::nameFromProto).toList());
    Map<Day, Rest> replaced = new HashMap<>();
    Set<Day> trimmed = new HashSet<>();
    Set<Day> emptied = new HashSet<>();
    long newest = 0;
    long newestTime = 0;
    for (RunRef input : inputs) {
      newest = Math.max(newest, input.commit());
      newestTime = Math.max(newestTime, input.commitTimeMicros());
    }
    for (DayInputs dayInputs : command.getDaysList()) {
      var day = new Day(dayInputs.getEpochDay());
      DayEntry entry = state.days().get(day);
      List<RunRef> wanted = dayInputs.getInputsList().stream().map(inputs::get).toList();
      Rest rest = entry == null ? null : Rest.of(entry.runs(), wanted);
      if (entry == null || rest == null) {
        return conflict(state, "runs of " + day + " were replaced concurrently");
      }
      if (dayInputs.getBasis() != 0 && dayInputs.getBasis() != entry.version()) {
        return conflict(state, "day " + day + " changed concurrently");
      }
      replaced.put(day, rest);
      if (dayInputs.getWhole() && command.getTrimmedTo() > 0) {
        trimmed.add(day);
      }
      if (dayInputs.getEmptied()) {
        emptied.add(day);
      }
    }
    TreePMap<Day, DayEntry> days = state.days();
    var references = new InlineChunks.Change();
    for (Map.Entry<Day, Rest> e : replaced.entrySet()) {
      DayEntry old = java.util.Objects.requireNonNull(days.get(e.getKey()));
      old.runs().forEach(run -> references.add(run, -1));
      PVector<RunRef> runs = e.getValue().runs();
      if (command.hasOutput() && !emptied.contains(e.getKey())) {
        runs =
            runs.plus(
                e.getValue().place(),
                new RunRef(newest, newestTime, RunBodies.fromProto(command.getOutput())));
      }
      Superseded superseded =
          trimmed.contains(e.getKey())
              ? old.superseded().trimmedTo(command.getTrimmedTo())
              : old.superseded();
      runs.forEach(run -> references.add(run, 1));
      days =
          runs.isEmpty()
              ? days.minus(e.getKey())
              : days.plus(e.getKey(), old.withRuns(runs, superseded));
    }
    return done(state.withDays(days, references));
  }

  private static Transition condemn(CatalogueState state, Condemn command) {
    if (command.getRunsEpoch() != state.runsEpoch()) {
      return conflict(state, "references to chunks changed concurrently");
    }
    return done(
        state.withCondemned(
            state.condemned().plusAll(ids(command.getChunksList())), state.condemnEpoch() + 1));
  }

  private static Transition collected(CatalogueState state, List<ByteString> chunks) {
    return done(state.withCondemned(state.condemned().minusAll(ids(chunks)), state.condemnEpoch()));
  }

  static List<ChunkId> ids(List<ByteString> chunks) {
    return chunks.stream().map(bytes -> ChunkId.ofHash(bytes.toByteArray())).toList();
  }

  private static Transition init(CatalogueState state, String cluster) {
    if (state.clusterId().isEmpty()) {
      return done(state.named(cluster));
    }
    return state.clusterId().equals(cluster)
        ? done(state)
        : refused(
            state,
            "INVALID",
            "the catalogue belongs to cluster "
                + state.clusterId()
                + ", not "
                + cluster
                + "; give the node another data folder");
  }

  /**
   * Checks a put's idempotency key. Returns the replay or refusal that it causes, or null if the
   * put may proceed.
   */
  static @Nullable Transition stopOnToken(CatalogueState state, Token token, int put) {
    TokenWindow.Verdict verdict =
        state
            .tokens()
            .expire(state.timeMicros())
            .check(
                token.getClient(),
                token.getSequence(),
                ChunkId.ofHash(token.getContent().toByteArray()));
    if (verdict instanceof TokenWindow.Verdict.Replay) {
      return new Transition(
          state, Applied.newBuilder().setReplayed(Replayed.newBuilder().setPut(put)).build());
    }
    if (verdict instanceof TokenWindow.Verdict.OtherContent) {
      return refused(state, "TOKEN_CONFLICT", "token already used with different content");
    }
    if (verdict instanceof TokenWindow.Verdict.Expired) {
      return refused(state, "TOKEN_EXPIRED", "token has expired");
    }
    if (verdict instanceof TokenWindow.Verdict.Full) {
      return refused(state, "OVERLOADED", "too many put tokens in 24 hours; try again later");
    }
    return null;
  }

  /**
   * Describes the first day whose version is not the one that the commit was prepared on; null if
   * there is none.
   */
  static @Nullable String movedDay(CatalogueState state, List<DayDelta> deltas) {
    for (DayDelta delta : deltas) {
      var day = new Day(delta.getEpochDay());
      if (state.dayVersion(day) != delta.getBasis()) {
        return "day " + day + " changed concurrently";
      }
    }
    return null;
  }

  static Transition done(CatalogueState state) {
    return new Transition(
        state,
        Applied.newBuilder()
            .setDone(
                Done.newBuilder()
                    .setCommit(state.commit())
                    .setTimeUs(state.timeMicros())
                    .setCondemnEpoch(state.condemnEpoch()))
            .build());
  }

  static Transition conflict(CatalogueState state, String what) {
    return new Transition(
        state, Applied.newBuilder().setConflict(Conflict.newBuilder().setWhat(what)).build());
  }

  static Transition refused(CatalogueState state, String reason, String message) {
    return new Transition(
        state,
        Applied.newBuilder()
            .setRefused(Refused.newBuilder().setReason(reason).setMessage(message))
            .build());
  }
}
