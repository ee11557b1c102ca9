package org.mesohub.input.ingest.undo;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Commits;
import org.mesohub.input.ingest.commit.PutShares;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Journal;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.DeletionRanges;
import org.mesohub.storage.segment.Retraction;
import org.mesohub.storage.segment.RevertDiff;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Tombstone;

/** Resolves a revert request to its target, using the journal's record if there is one. Blocks. */
final class TargetResolver {
  private final StoredVersions stored;
  private final CatalogueState state;
  private final Journal journal;
  private final Commits.Revert request;
  private final Refusals refuse;

  TargetResolver(StoredVersions stored, Commits.Revert request) {
    this.stored = stored;
    this.state = stored.at();
    this.journal = state.retention().journal();
    this.request = request;
    this.refuse = new Refusals(request);
  }

  RevertTarget resolve() {
    boolean bySource = !request.source().isEmpty();
    if (bySource == (request.commit() != 0 || !request.putId().isEmpty())
        || request.commit() < 0
        || request.upTo() < 0
        || (request.upTo() > 0 && !bySource)) {
      throw ApiException.invalid(
          "name either a commit or put to revert, or a source and optionally its last commit;"
              + " commit numbers are positive");
    }
    if (bySource) {
      long upTo = request.upTo() == 0 ? state.commit() : Math.min(request.upTo(), state.commit());
      var versions = new Retraction(List.of(), request.source(), upTo, 0);
      return new RevertTarget(versions, List.of(), TimeRange.ALL, Set.of(), true, 0);
    }
    if (request.commit() > state.commit()) {
      throw refuse.because(
          Reason.NOT_FOUND, ChangeCode.UNKNOWN_CHANGE.of("the newest commit is " + state.commit()));
    }
    if (!request.putId().isEmpty()) {
      return ofPut(request.putId());
    }
    CommitRecord record = journal.get(request.commit());
    return record != null && record.getPutsCount() == 1 && !record.getPuts(0).getId().isEmpty()
        ? ofPut(record.getPuts(0).getId())
        : ofCommit(request.commit());
  }

  private RevertTarget ofPut(String id) {
    List<CommitRecord> records = journal.ofPut(id);
    if (records.stream()
        .noneMatch(r -> request.commit() == 0 || r.getCommit() == request.commit())) {
      throw refuse.because(
          Reason.NOT_FOUND,
          ChangeCode.UNKNOWN_CHANGE.of(
              request.commit() == 0
                  ? "no recorded commit has it"
                  : "it is not recorded as part of commit " + request.commit()));
    }
    CommitRecord first = records.get(0);
    if (first.getPutsCount() > 1) {
      return ofShare(
          first,
          first.getPutsList().stream().filter(p -> p.getId().equals(id)).findFirst().orElseThrow());
    }
    return records.stream()
        .map(record -> ofCommit(record.getCommit()))
        .reduce(TargetResolver::union)
        .orElseThrow();
  }

  private static RevertTarget union(RevertTarget a, RevertTarget b) {
    return new RevertTarget(
        Retraction.of(
            Stream.of(a, b).flatMap(target -> target.versions().commits().stream()).toList()),
        List.of(),
        new TimeRange(
            Math.min(a.range().fromMicros(), b.range().fromMicros()),
            Math.max(a.range().toMicros(), b.range().toMicros())),
        Stream.of(a, b).flatMap(target -> target.networks().stream()).collect(Collectors.toSet()),
        a.onlyPuts() && b.onlyPuts(),
        Math.max(a.days(), b.days()));
  }

  private RevertTarget ofCommit(long commit) {
    CommitRecord record = journal.get(commit);
    if (record != null) {
      refuse.requireAllowed(record.getNetworksList());
      requireOwnRows(record);
    }
    refuse.requireHistory(commit, state);
    Retraction versions = Retraction.of(List.of(commit));
    Reversal reversal = state.retention().reversals().get(commit);
    if (reversal != null) {
      var range = new TimeRange(reversal.getFromUs(), reversal.getToUs());
      return new RevertTarget(
          versions, List.of(), range, Set.copyOf(reversal.getNetworksList()), false, 0);
    }
    int days = record == null ? 0 : record.getDays();
    List<Tombstone> deletions =
        state.tombstones().stream().filter(one -> one.commit() == commit).toList();
    if (!deletions.isEmpty()) {
      if (!deletions.get(0).cluster().isEmpty()) {
        throw refuse.copied();
      }
      TimeRange range =
          ShiftReverts.concerned(
              state,
              commit,
              deletions.stream().map(Tombstone::range).reduce(TimeRange::span).orElseThrow());
      Set<String> networks =
          deletions.stream().flatMap(one -> one.networks().stream()).collect(Collectors.toSet());
      return new RevertTarget(
          versions, List.of(), range.intersect(TimeRange.ALL), networks, false, days);
    }
    return record == null
        ? new RevertTarget(versions, List.of(), TimeRange.ALL, Set.of(), true, 0)
        : ofRecord(record);
  }

  private static RevertTarget ofRecord(CommitRecord put) {
    return new RevertTarget(
        Retraction.of(List.of(put.getCommit())),
        List.of(),
        new TimeRange(
            new Day(put.getFirstDay()).startMicros(), new Day(put.getLastDay()).endMicros()),
        Set.copyOf(put.getNetworksList()),
        true,
        put.getDays());
  }

  private void requireOwnRows(CommitRecord record) {
    switch (record.getKind()) {
      case COPY -> throw refuse.copied();
      case STATIONS -> throw refuse.because(Reason.INVALID, ChangeCode.LIST_NOT_REVERTIBLE.of());
      case OBJECT -> throw refuse.because(Reason.INVALID, ChangeCode.OBJECT_NOT_REVERTIBLE.of());
      case REPAIR ->
          throw refuse.because(
              Reason.INVALID, "it dropped lost chunks; put their files again, or restore a backup");
      case RENAME ->
          throw refuse.because(Reason.INVALID, ChangeCode.NETWORK_RENAME_NOT_REVERTIBLE.of());
      default -> {}
    }
  }

  /** Covers the rows of one put with selectors that cover no other row of its commit. */
  private RevertTarget ofShare(CommitRecord record, RecordedPut put) {
    List<String> networks = PutShares.networks(record, put);
    refuse.requireAllowed(networks);
    refuse.requireHistory(record.getCommit(), state);
    String instead = "; revert all of commit " + record.getCommit() + " and repeat its other puts";
    if (record.getRows() == 0) {
      throw refuse.because(Reason.INVALID, "an earlier release did not record its rows" + instead);
    }
    if (put.getOverlaps() || put.getRowRunsCount() == 0) {
      throw refuse.because(Reason.INVALID, "another put of its commit has the same rows" + instead);
    }
    RevertTarget commit = ofRecord(record);
    List<RowKey> keys = keys(commit);
    if (keys.size() != record.getRows()) {
      throw refuse.because(
          Reason.HISTORY_EXPIRED,
          "retention, a purge or a repair has dropped rows of its commit" + instead);
    }
    Set<RowKey> own = PutShares.keys(record, put, keys);
    var ranges = new DeletionRanges(keys.size(), keys.size());
    keys.forEach(key -> ranges.accept(key, own.contains(key)));
    var versions = new Retraction(List.of(record.getCommit()), "", 0, record.getTimeUs());
    List<Tombstone> rows = new ArrayList<>();
    Objects.requireNonNull(ranges.finish())
        .forEach((range, stations) ->
            rows.add(
                versions.within(
                    range,
                    stations.stream().map(StationKey::network).collect(Collectors.toSet()),
                    KeyBounds.selectors(stations),
                    state.timeMicros())));
    return new RevertTarget(versions, rows, commit.range(), Set.copyOf(networks), true, 0);
  }

  /** The keys of a shared commit, which is small. */
  private List<RowKey> keys(RevertTarget commit) {
    List<RowKey> keys = new ArrayList<>();
    for (Day day : commit.search(stored)) {
      stored.forEachWithDeleted(
          day,
          commit.networks(),
          batch ->
              RevertDiff.hidden(batch, commit.written()).stream()
                  .forEach(row -> keys.add(RowKey.of(batch.rows(), row))));
    }
    return keys;
  }
}
