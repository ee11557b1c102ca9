package org.mesohub.input.ingest.sensor;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NoticeCodec;
import org.mesohub.input.ingest.Committer;
import org.mesohub.input.ingest.FinalPeriods;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.input.ingest.Space;
import org.mesohub.input.ingest.commit.DayTally;
import org.mesohub.input.ingest.commit.PutGroupCommit;
import org.mesohub.input.ingest.station.EditWriter;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Renames;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Done;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.proto.v1.SetSensorsResponse;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunBodies;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.support.concurrent.Optimistic;

/** Moves stored values, with their rules, in one commit. Blocks. */
public record ValueCorrector(
    EditWriter writer,
    QueryEngine engine,
    Supplier<RunUpload> uploads,
    Committer committer,
    Space space) {
  /** Attempts that run beside other commits, before those have to wait. */
  private static final int CONCURRENT_ATTEMPTS = 2;

  /** The source in the journal. The values keep their own. */
  static final String SOURCE = "sensors";

  /**
   * @param station its present id; empty for all that follow the network
   * @param sources a pattern; empty for all
   * @param shared the columns that a heading of another table has too
   * @param selects the values that it may move
   * @param source its name in the journal
   */
  record Job(
      List<Correction> corrections,
      String network,
      String station,
      TimeRange period,
      String sources,
      Set<Column> shared,
      BiPredicate<Column, Origin> selects,
      String source) {}

  /**
   * What moves.
   *
   * @param collision the first value that would replace another; null for none
   * @param basis the last commit that was read
   */
  record Result(SetSensorsResponse response, @Nullable Notice collision, long basis) {}

  Result preview(Job job) {
    return preview(job, false);
  }

  /**
   * @param isApplied whether the values are to move, which those of a final period cannot
   */
  Result preview(Job job, boolean isApplied) {
    try (Pins.Pinned pinned = writer.pins().pin(writer.catalogue()::state)) {
      ValueMove move =
          read(
              pinned.state(),
              job,
              versions -> {
                if (isApplied) {
                  FinalPeriods.requireOpen(pinned.state(), versions.rows());
                }
              });
      return result(pinned.state(), move, new FollowingRules(pinned.state(), move, job.period), 0);
    }
  }

  /** The refusal of a correction that would lose values. */
  static ApiException refusal(Notice collision) {
    return ApiException.invalid(ChangeCode.VALUES_WOULD_COLLIDE.of(collision));
  }

  static SetSensorsResponse.Builder warn(
      SetSensorsResponse.Builder response, Collection<Notice> warnings) {
    return response
        .addAllWarnings(Notice.texts(warnings))
        .addAllTypedNotices(NoticeCodec.write(warnings));
  }

  Result apply(Job job, String putId, String principal) {
    ApiException shortage = PutGroupCommit.shortage(space);
    if (shortage != null) {
      throw shortage;
    }
    IntFunction<Optional<Result>> attempts =
        count ->
            Optimistic.retry(
                count,
                number -> {
                  RunUpload upload = uploads.get();
                  return Leases.releaseAfter(
                      () -> attempt(job, putId, principal, upload), upload::release);
                });
    return attempts
        .apply(CONCURRENT_ATTEMPTS)
        .or(() -> committer.exclusively(() -> attempts.apply(Optimistic.ATTEMPTS_MAX)).join())
        .orElseThrow(() ->
            ApiException.overloaded(
                "repeated write conflicts with other commits; nothing was changed, try again"));
  }

  /** Null on a write conflict. */
  private @Nullable Result attempt(Job job, String putId, String principal, RunUpload upload) {
    try (Pins.Pinned pinned = writer.pins().pin(writer.catalogue()::state)) {
      CatalogueState state = pinned.state();
      NetworkRules.requireCurrent(state, Set.of(job.network));
      var tally = new DayTally();
      var rows = new AtomicLong();
      ValueMove move =
          read(
              state,
              job,
              versions -> {
                FinalPeriods.requireOpen(state, versions.rows());
                tally.changed(versions.rows(), new boolean[versions.rows().rows()]);
                rows.addAndGet(versions.rows().rows());
                upload.add(versions);
              });
      if (move.collision != null) {
        throw refusal(move.collision);
      }
      var rules = new FollowingRules(state, move, job.period);
      writer.requireOpen(state, rules.edits);
      RunRef.Body body = upload.finish(0);
      if (body == null) {
        return result(state, move, rules, 0);
      }
      var command =
          CommitRows.newBuilder()
              .setBody(RunBodies.toProto(body))
              .addAllDays(tally.deltas(state))
              .addAllNetworks(tally.networks())
              .setCondemnEpoch(state.condemnEpoch());
      var record =
          CommitRecord.newBuilder()
              .setKind(CommitRecord.Kind.REPLACE)
              .setPrincipal(principal)
              .setSource(job.source)
              .addPuts(RecordedPut.newBuilder().setId(putId).setCorrected(rows.get()));
      Done done =
          rules.edits.isEmpty()
              ? writer.propose(pages ->
                  Entry.newBuilder()
                      .setCommitRows(command)
                      .setRecord(record)
                      .setHeededCommit(state.commit()))
              : writer.commit(
                  state, EditWriter.batch(rules.edits, principal, ""), Map.of(), command, record);
      return done == null ? null : result(state, move, rules, done.getCommit());
    }
  }

  private ValueMove read(CatalogueState state, Job job, Consumer<VersionBatch> sink) {
    var stored = new StoredVersions(engine, state);
    Renames renames = state.edits().ledger().renames();
    var move = new ValueMove(job, renames, stored.rank());
    Selection keys =
        Selection.ALL
            .withNetworks(Set.of(job.network))
            .withStations(
                job.station.isEmpty()
                    ? List.of()
                    : List.of(new StationSelector(job.network, job.station)))
            .withUnicodeForms()
            .withStoredIds(renames);
    for (Map.Entry<Day, DayEntry> day :
        state.daysBetween(job.period.firstDay(), job.period.lastDay())) {
      if (day.getValue().present().contains(job.network)) {
        try (VersionCursor versions =
            stored.of(keys.withRange(job.period.intersect(day.getKey().range())))) {
          for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
            VersionBatch moved = move.next(batch);
            if (moved != null) {
              sink.accept(moved);
            }
          }
        }
      }
    }
    return move;
  }

  private static Result result(
      CatalogueState basis, ValueMove move, FollowingRules rules, long commit) {
    var response = SetSensorsResponse.newBuilder().setCommit(commit).setRules(rules.count);
    warn(response, rules.warnings);
    move.moved.values().forEach(one -> response.addMoves(one.summary));
    move.doubts.forEach(
        (cause, count) -> warn(response, List.of(ChangeCode.SOME_STORED_VALUES.of(count, cause))));
    return new Result(response.build(), move.collision, basis.commit());
  }

  /** Whether a commit is a correction. */
  public static boolean made(CommitRecord record) {
    return record.getKind() == CommitRecord.Kind.REPLACE
        && record.getPutsCount() == 1
        && record.getSource().equals(SOURCE);
  }

  /** Whether a commit has given values the meanings that are in force after a revert. */
  public static boolean followsRevert(CommitRecord record) {
    return record.getKind() == CommitRecord.Kind.REPLACE
        && record.getSource().startsWith(RestoredValues.SOURCE);
  }
}
