package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.mesohub.observation.Day;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.internal.v1.ExpiredClient;
import org.mesohub.proto.internal.v1.Snapshot;
import org.mesohub.proto.internal.v1.SnapshotDay;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Tombstone;
import org.pcollections.HashTreePSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/** The whole state to and from bytes. */
public final class Snapshots {
  /** Snapshot format this release writes and the only one it reads. */
  public static final int FORMAT = 1;

  /**
   * What this release may use of the catalogue; a snapshot that uses more is refused. The levels
   * are listed in {@code docs/development/stored-formats.md}.
   */
  public static final int FEATURE_LEVEL = 25;

  /** Level that every voter must know before a chunk says how its values were read. */
  public static final int WITH_MEANINGS = 19;

  /** Level that every voter must know before an edit is marked public. */
  public static final int WITH_PUBLIC_EDITS = 20;

  /** Level that every voter must know before a flag is {@link Change.Flag#isByValue by value}. */
  public static final int WITH_FLAGS_BY_VALUE = 21;

  /** Level that every voter must know before an edit is a drift or an estimate. */
  private static final int WITH_ESTIMATES = 22;

  /** Level that every voter must know before this cluster makes an approval or a shift. */
  public static final int WITH_APPROVALS = 23;

  /** Level that every voter must know before a token is limited to a group or expires. */
  public static final int WITH_LIMITED_TOKENS = 24;

  /** Level that every voter must know before a chunk has version 5. */
  public static final int WITH_COMPACT_DECIMALS = 25;

  // Every member reads these. A snapshot records them, so that no older release misreads it.
  private static final int WITHOUT_PARTS = 2;
  private static final int WITH_PARTS = 3;
  private static final int WITH_MEMBERS = 4;
  private static final int WITH_REGISTERS = 5;
  private static final int WITH_OBJECTS = 6;
  private static final int WITH_PEER_DELETIONS = 10;
  private static final int WITH_REVERTS = 11;
  private static final int WITH_EDITS = 13;
  private static final int WITH_DATED_IDS = 14;
  private static final int WITH_SETTINGS = 15;
  private static final int WITH_DAY_RULES = 17;

  private Snapshots() {}

  public static byte[] encode(CatalogueState state) {
    return pieces(state).toByteArray();
  }

  /** The same bytes, not in one array. */
  public static ByteString pieces(CatalogueState state) {
    var snapshot =
        Snapshot.newBuilder()
            .setFormat(FORMAT)
            .setFeatureLevel(levelOf(state))
            .setCluster(state.clusterId())
            .setCommit(state.commit())
            .setTimeUs(state.timeMicros())
            .setCondemnEpoch(state.condemnEpoch())
            .setRunsEpoch(state.runsEpoch())
            .setFloor(state.floor())
            .addAllJournal(state.retention().journal().records().values())
            .addAllReversals(state.retention().reversals().list())
            .addAllRestorations(state.restorations().list())
            .setMembersEpoch(state.roster().epoch())
            .addAllMembers(Rosters.toProto(state.roster()))
            .setRegistersEpoch(state.registers().epoch())
            .addAllRegisters(state.registers().toProto());
    if (!state.objects().isNone()) {
      snapshot.setObjects(state.objects().toProto());
    }
    for (Retention.Mark mark : state.retention().marks()) {
      snapshot.addMarkCommits(mark.commit()).addMarkTimesUs(mark.timeMicros());
    }
    state.stationPages().forEach(id -> snapshot.addStationPages(ByteString.copyFrom(id.hash())));
    state.edits().batches().forEach(batch -> snapshot.addEdits(batch.toProto()));
    Map<RunRef, Integer> positions = new HashMap<>();
    for (Map.Entry<Day, DayEntry> e : state.days().entrySet()) {
      DayEntry entry = e.getValue();
      var day =
          SnapshotDay.newBuilder()
              .setEpochDay(e.getKey().epochDay())
              .setVersion(entry.version())
              .setRows(entry.rows())
              .addAllNetworks(entry.networks())
              .addAllEmptied(entry.emptied())
              .setSupersededFirst(entry.superseded().first())
              .setSupersededLast(entry.superseded().last());
      for (RunRef run : entry.runs()) {
        day.addRuns(
            positions.computeIfAbsent(
                run,
                r -> {
                  snapshot.addRuns(RunBodies.toProto(r));
                  return positions.size();
                }));
      }
      snapshot.addDays(day);
    }
    state.tombstones().forEach(t -> snapshot.addTombstones(Tombstones.toProto(t)));
    state.condemned().forEach(id -> snapshot.addCondemned(ByteString.copyFrom(id.hash())));
    if (!state.restore().isNone()) {
      snapshot
          .setRestoreId(ByteString.copyFrom(state.restore().id().hash()))
          .setRestoreCount(state.restore().count())
          .addAllRestoreParts(state.restore().parts());
    }
    return SnapshotTokens.encode(snapshot.build(), state.tokens().expire(state.timeMicros()));
  }

  /** Level that a release must know to read a state. */
  public static int levelOf(CatalogueState state) {
    int ofEdits =
        state.edits().batches().stream().mapToInt(batch -> levelOf(batch.inline())).max().orElse(0);
    if (!state.registers().startingWith(Registers.SETTINGS).isEmpty()) {
      return Math.max(ofEdits, WITH_SETTINGS);
    }
    if (!state.edits().isEmpty()) {
      return ofEdits;
    }
    if (!state.retention().reversals().list().isEmpty()
        || state.tombstones().stream().anyMatch(Tombstone::retracts)) {
      return WITH_REVERTS;
    }
    if (state.tombstones().stream().anyMatch(t -> !t.cluster().isEmpty())) {
      return WITH_PEER_DELETIONS;
    }
    if (!state.objects().isNone()) {
      return WITH_OBJECTS;
    }
    if (state.registers().epoch() > 0) {
      return WITH_REGISTERS;
    }
    if (!state.roster().isNone()) {
      return WITH_MEMBERS;
    }
    return state.restore().isNone() ? WITHOUT_PARTS : WITH_PARTS;
  }

  /** Level that a release must know to store some edits. */
  public static int levelOf(List<Edit> edits) {
    return edits.stream().mapToInt(Snapshots::levelOf).max().orElse(WITH_EDITS);
  }

  /** To earlier releases, another cluster's approval or shift is a note. */
  private static int levelOf(Edit edit) {
    return edit.stamp().cluster().isEmpty() && edit.bindsPuts()
        ? WITH_APPROVALS
        : Math.max(edit.isPublic() ? WITH_PUBLIC_EDITS : 0, levelOf(edit.change()));
  }

  /** The same for one change. */
  public static int levelOf(Change change) {
    if (change instanceof Change.Rule rule && rule.needsStandIn()) {
      return WITH_ESTIMATES;
    }
    if (change instanceof Change.Rule rule && rule.isByValue()) {
      return WITH_FLAGS_BY_VALUE;
    }
    if (change instanceof Change.Rule rule && rule.isOfDays()) {
      return WITH_DAY_RULES;
    }
    return change instanceof Change.Release
            || (change instanceof Change.Rename rename && rename.join() != null)
        ? WITH_DATED_IDS
        : WITH_EDITS;
  }

  /** The state in some bytes; fails with a clear text when they are of an unknown format. */
  public static CatalogueState decode(byte[] bytes) {
    return decode(UnsafeByteOperations.unsafeWrap(bytes));
  }

  static CatalogueState decode(ByteString bytes) {
    try {
      return decode(SnapshotTokens.without(bytes), bytes);
    } catch (IOException e) {
      throw new IllegalStateException("the catalogue snapshot is damaged", e);
    }
  }

  private static CatalogueState decode(Snapshot snapshot, ByteString bytes) throws IOException {
    if (snapshot.getFormat() != FORMAT || snapshot.getFeatureLevel() > FEATURE_LEVEL) {
      throw new IllegalStateException(
          "catalogue snapshot of format "
              + snapshot.getFormat()
              + ", feature level "
              + snapshot.getFeatureLevel()
              + ": this release supports format "
              + FORMAT
              + ", level "
              + FEATURE_LEVEL
              + "; start the release that wrote it, or a newer one");
    }
    List<RunRef> runs = snapshot.getRunsList().stream().map(RunBodies::fromProto).toList();
    TreePMap<Day, DayEntry> days = TreePMap.empty();
    for (SnapshotDay day : snapshot.getDaysList()) {
      days =
          days.plus(
              new Day(day.getEpochDay()),
              new DayEntry(
                  day.getVersion(),
                  TreePVector.from(day.getRunsList().stream().map(runs::get).toList()),
                  day.getRows(),
                  new TreeSet<>(day.getNetworksList()),
                  superseded(snapshot, day),
                  new TreeSet<>(day.getEmptiedList())));
    }
    List<Tombstone> tombstones = new ArrayList<>();
    snapshot
        .getTombstonesList()
        .forEach(t -> tombstones.add(Tombstones.fromProto(t, t.getCommit())));
    TokenWindow tokens = SnapshotTokens.decode(bytes, snapshot.getTimeUs());
    for (ExpiredClient expired : snapshot.getExpiredList()) {
      tokens = tokens.withExpired(expired.getClient(), expired.getUpTo(), snapshot.getTimeUs());
    }
    return new CatalogueState(
        snapshot.getCluster(),
        snapshot.getCommit(),
        snapshot.getTimeUs(),
        days,
        TreePVector.from(tombstones),
        tokens,
        HashTreePSet.from(Catalogue.ids(snapshot.getCondemnedList())),
        snapshot.getCondemnEpoch(),
        snapshot.getRunsEpoch(),
        retention(snapshot),
        Catalogue.ids(snapshot.getStationPagesList()),
        restore(snapshot),
        Rosters.of(snapshot.getMembersEpoch(), snapshot.getMembersList()),
        Registers.fromProto(snapshot.getRegistersEpoch(), snapshot.getRegistersList()),
        snapshot.hasObjects() ? StoredObjects.fromProto(snapshot.getObjects()) : StoredObjects.NONE,
        InlineChunks.of(days.values()),
        Edits.fromProto(snapshot.getEditsList()));
  }

  private static RestoreParts restore(Snapshot snapshot) {
    return snapshot.getRestorePartsCount() == 0
        ? RestoreParts.NONE
        : new RestoreParts(
            ChunkId.ofHash(snapshot.getRestoreId().toByteArray()),
            snapshot.getRestoreCount(),
            TreePVector.from(snapshot.getRestorePartsList()));
  }

  /**
   * Before level 2 nobody noted it: everything may be superseded, and nothing is taken for gone.
   */
  private static Superseded superseded(Snapshot snapshot, SnapshotDay day) {
    return snapshot.getFeatureLevel() < 2
        ? new Superseded(1, snapshot.getCommit())
        : new Superseded(day.getSupersededFirst(), day.getSupersededLast());
  }

  private static Retention retention(Snapshot snapshot) {
    List<Retention.Mark> marks = new ArrayList<>();
    for (int i = 0; i < snapshot.getMarkCommitsCount(); i++) {
      marks.add(new Retention.Mark(snapshot.getMarkCommits(i), snapshot.getMarkTimesUs(i)));
    }
    return new Retention(
        snapshot.getFloor(),
        TreePVector.from(marks),
        Journal.of(snapshot.getJournalList()),
        new Reversals(TreePVector.from(snapshot.getReversalsList())),
        new Restorations(snapshot.getRestorationsList()));
  }
}
