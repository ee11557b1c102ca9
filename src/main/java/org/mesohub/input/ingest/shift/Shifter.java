package org.mesohub.input.ingest.shift;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Commits;
import org.mesohub.api.StationEdits.Outcome;
import org.mesohub.api.StationEdits.Request;
import org.mesohub.input.ingest.Committer;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.input.ingest.Space;
import org.mesohub.input.ingest.commit.PutGroupCommit;
import org.mesohub.input.ingest.station.EditReverts;
import org.mesohub.input.ingest.station.EditWriter;
import org.mesohub.input.ingest.station.Editor;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.rules.EditNames;
import org.mesohub.observation.rules.ShiftedRules;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.EditScope;
import org.mesohub.observation.station.Renames;
import org.mesohub.observation.station.Shift;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Done;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.RunBodies;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.support.concurrent.Optimistic;

/**
 * Moves the rows of a period, in one commit with the {@link Shift} and the rules that follow them.
 * Blocks.
 *
 * @param reverts reverts a commit
 */
public record Shifter(
    EditWriter writer,
    Supplier<RunUpload> uploads,
    Committer committer,
    Space space,
    LongSupplier clockMicros,
    Function<Commits.Revert, Commits.Reverted> reverts) {
  /** Attempts that run beside other commits, before those have to wait. */
  private static final int CONCURRENT_ATTEMPTS = 2;

  private static final long SECOND = 1_000_000;

  /** Runs a request that makes or withdraws a shift; empty for any other. */
  public Optional<Outcome> run(Request request) {
    if (request.edits().stream().anyMatch(edit -> Shift.of(edit).isPresent())) {
      return Optional.of(shift(allowed(request)));
    }
    CatalogueState state = writer.catalogue().state();
    return state
        .edits()
        .shifts()
        .all()
        .map(Shift::edit)
        .filter(edit -> request.networks().test(edit.station().network()))
        .filter(edit -> request.edits().stream().anyMatch(one -> withdraws(one, edit)))
        .filter(edit -> EditReverts.goWithRows(state, edit.stamp().commit()))
        .findFirst()
        .map(edit -> withdraw(allowed(request), edit));
  }

  private static boolean withdraws(Edit withdrawal, Edit edit) {
    return withdrawal.change() instanceof Change.Withdraw(String target) && edit.isNamedBy(target);
  }

  private static Request allowed(Request request) {
    if (!request.movesRows()) {
      throw new ApiException(
          Reason.FORBIDDEN,
          "moving rows needs the rights 'put' and 'delete' too; nothing was changed: use a token that has them");
    }
    if (request.edits().size() > 1) {
      throw ApiException.invalid(
          "a shift is a commit of its own; nothing was changed: make or withdraw one at a time");
    }
    return request;
  }

  private Outcome withdraw(Request request, Edit shift) {
    Commits.Reverted reverted =
        reverts.apply(
            new Commits.Revert(
                shift.stamp().commit(),
                "",
                "",
                0,
                request.dryRun(),
                request.principal(),
                request.networks(),
                true,
                true,
                true));
    return new Outcome(reverted.commit(), List.of(shift), 0, List.of());
  }

  private Outcome shift(Request request) {
    ApiException shortage = PutGroupCommit.shortage(space);
    if (shortage != null && !request.dryRun()) {
      throw shortage;
    }
    IntFunction<Optional<Outcome>> attempts =
        count ->
            Optimistic.retry(
                count,
                number -> {
                  RunUpload upload = uploads.get();
                  try (Pins.Pinned pinned = writer.pins().pin(writer.catalogue()::state)) {
                    return Leases.releaseAfter(
                        () -> attempt(pinned.state(), request, upload), upload::release);
                  }
                });
    return attempts
        .apply(CONCURRENT_ATTEMPTS)
        .or(() -> committer.exclusively(() -> attempts.apply(Optimistic.ATTEMPTS_MAX)).join())
        .orElseThrow(() ->
            ApiException.overloaded(
                "repeated write conflicts with other commits; nothing was changed, try again"));
  }

  /** Null on a write conflict. */
  private @Nullable Outcome attempt(CatalogueState state, Request request, RunUpload upload) {
    Edit asked = Editor.checked(request, request.edits().getFirst());
    StationKey station = state.edits().ledger().renames().current(asked.station());
    Shift shift = Shift.of(asked.of(station)).orElseThrow();
    writer.requireSupported(state, List.of(asked));
    if (isMade(state, shift)) {
      return new Outcome(0, List.of(), 1, List.of());
    }
    requireOneStation(state, station);

    long now = Math.max(clockMicros.getAsLong(), state.timeMicros());
    var move = new RowMove(new StoredVersions(writer.engine(), state), shift, now);
    move.read(request.dryRun() ? rows -> {} : upload::add);
    if (move.times.getCount() == 0) {
      throw ApiException.invalid(
          "%s has no rows in that period at this cluster; nothing was changed: check the times and their zone"
              .formatted(station));
    }
    var rows = new TimeRange(move.times.getMin(), move.times.getMax() + SECOND);
    List<Edit> rules = following(state, shift, rows);
    writer.requireOpen(state, rules);
    // The rows that arrive later are not part of it.
    Edit edit =
        shift.period().toMicros() > now
            ? shift.edit().repeated(new TimeRange(shift.period().fromMicros(), rows.toMicros()))
            : shift.edit();
    List<Notice> summary = List.of(summary(shift, move.times, rules));
    if (request.dryRun()) {
      return new Outcome(0, List.of(edit), 0, summary);
    }

    var command =
        CommitRows.newBuilder()
            .setBody(RunBodies.toProto(Objects.requireNonNull(upload.finish(0))))
            .addAllDays(move.written.deltas(state))
            .addAllNetworks(move.written.networks())
            .setMoved(move.deletion());
    var record =
        CommitRecord.newBuilder()
            .setKind(CommitRecord.Kind.SHIFT)
            .setPrincipal(request.principal())
            .addPuts(RecordedPut.newBuilder().setCorrected(move.times.getCount()));
    List<Edit> batch =
        EditWriter.batch(
            Stream.concat(Stream.of(edit), rules.stream()).toList(), request.principal(), "");
    Done done = writer.commit(state, batch, Map.of(), command, record);
    if (done == null) {
      return null;
    }
    Edit stored = batch.getFirst();
    Stamp stamp =
        stored.stamp().committed(done.getCommit(), state.edits().nextTime(done.getTimeUs()));
    return new Outcome(
        done.getCommit(), List.of(stored.stamped(stamp, stored.index())), 0, summary);
  }

  /** Whether it is in force already. Refuses one that would move some rows twice by one amount. */
  private static boolean isMade(CatalogueState state, Shift shift) {
    for (Shift earlier : state.edits().shifts().of(shift.edit().station())) {
      if (earlier.seconds() != shift.seconds() || !earlier.edit().overlaps(shift.period())) {
        continue;
      }
      if (earlier.period().equals(shift.period())
          && EditReverts.goWithRows(state, earlier.edit().stamp().commit())) {
        return true;
      }
      throw ApiException.invalid(
          ChangeCode.AT_STATION.of(
              shift.edit().station(),
              ChangeCode.SHIFT_REPEATED.of(EditNames.byId(earlier.edit()), shift.amount())));
    }
    return false;
  }

  /** The time of a row under a released id decides whose it is. */
  private static void requireOneStation(CatalogueState state, StationKey station) {
    Renames renames = state.edits().ledger().renames();
    if (renames.storedIds(station).stream().anyMatch(one -> !one.period().equals(TimeRange.ALL))) {
      throw ApiException.invalid(
          "%s shares a released id with another station, which could get the moved rows; nothing was changed: delete the rows, and put them with the right times"
              .formatted(station));
    }
  }

  private static List<Edit> following(CatalogueState state, Shift shift, TimeRange rows) {
    StationKey station = shift.edit().station();
    List<Edit> rules = state.edits().rules().editsOf(station);
    List<Edit> plan = ShiftedRules.plan(shift, rules, rows);
    for (Edit rule : rules) {
      EditScope scope = state.edits().ledger().renames().scope(rule);
      if (scope != null
          && scope.isPartial()
          && plan.stream().anyMatch(one -> withdraws(one, rule))) {
        throw ApiException.invalid(
            ChangeCode.AT_STATION.of(
                station,
                ChangeCode.RULE_OLDER_THAN_JOIN.of(EditNames.as("rule " + rule.id(), rule))));
      }
    }
    return plan.stream()
        .map(edit -> edit.change() instanceof Change.Rule ? edit.of(station) : edit)
        .toList();
  }

  private static Notice summary(Shift shift, LongSummaryStatistics times, List<Edit> rules) {
    long entered = rules.stream().filter(edit -> edit.change() instanceof Change.Rule).count();
    return ChangeCode.ROWS_SHIFTED.of(
        Wording.count(times.getCount(), "row"),
        new Argument.Time(times.getMin()),
        new Argument.Time(times.getMin() + shift.micros()),
        entered == 0
            ? ""
            : ", and enters " + Wording.count(entered, "rule") + " again for the new times");
  }
}
