package org.mesohub.input.ingest.commit;

import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.input.ingest.station.EditWriter;
import org.mesohub.input.ingest.station.ListDiff;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Done;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.TokenWindow;
import org.mesohub.storage.store.RejectStore;

/** Commits a station list as one batch of edits. Blocks. */
public record StationPut(EditWriter writer, RejectStore rejects) {

  private static final long REJECTS_TIMEOUT_MS = 30_000;
  private static final int NAMED_MAX = 10;

  public PutOutcome commit(PutInfo info, List<Edit> list) {
    if (!info.options().keepsAttributes()) {
      return store(info, list);
    }
    var names = new TreeSet<String>();
    List<Edit> rest = list.stream().map(line -> withoutAttributes(line, names)).toList();
    List<String> named = names.stream().limit(NAMED_MAX).toList();
    return store(
        names.isEmpty() ? info : info.with(List.of(PutCode.ATTRIBUTES_NEED_CURATE.of(named))),
        rest);
  }

  /** Leaves out the attributes that can make a group, and adds their names to a set. */
  private static Edit withoutAttributes(Edit line, Set<String> names) {
    if (!(line.change() instanceof Change.Describe all) || all.attributes().isEmpty()) {
      return line;
    }
    var kept = new HashMap<String, String>();
    all.attributes()
        .forEach((name, value) -> {
          if (Period.isOfReading(name)) {
            kept.put(name, value);
          } else {
            names.add(name);
          }
        });
    return line.with(
        new Change.Describe(
            all.values(), all.cleared(), all.identifiers(), kept, all.keepsHistory()));
  }

  private PutOutcome store(PutInfo info, List<Edit> list) {
    var rejectsStored = new AtomicBoolean(info.options().dryRun() || info.firstRejects().isEmpty());
    return writer.retrying(state -> attempt(state, info, list, rejectsStored));
  }

  /** Makes one commit attempt; returns null on a write conflict. */
  private @Nullable PutOutcome attempt(
      CatalogueState state, PutInfo read, List<Edit> list, AtomicBoolean rejectsStored) {
    PutOutcome replayed = replayed(state, read);
    if (replayed != null) {
      return replayed;
    }
    var diff = new ListDiff(writer.described(state), list);
    if (diff.stations() > IngestLimits.STATIONS_MAX) {
      throw ApiException.invalid(
          "this list would raise the number of described stations to "
              + diff.stations()
              + ", and the limit is "
              + IngestLimits.STATIONS_MAX
              + "; nothing was stored: put a list of fewer stations");
    }
    List<Edit> batch =
        EditWriter.batch(
            diff.edits(),
            read.options().principal(),
            read.options().source().isEmpty() ? Stamp.UNNAMED : read.options().source());
    writer.requireOpen(state, batch);
    PutInfo info = read.with(diff.warnings());
    var tally = new PutTally(diff.stored(), diff.unchanged(), diff.corrected(), 0);
    if (!rejectsStored.getAndSet(true)) {
      Blocking.await(rejects.add(info.firstRejects()), REJECTS_TIMEOUT_MS, "the store");
    }
    if (info.options().dryRun()) {
      return PutOutcomes.of(info, tally, 0);
    }
    var command = CommitRows.newBuilder().addPuts(PutOutcomes.put(info, tally));
    if (!tally.changes()) {
      boolean done =
          writer.isCurrent(state)
              && (info.options().token() == null
                  || writer.propose(upload -> Entry.newBuilder().setCommitRows(command)) != null);
      return done ? PutOutcomes.of(info, tally, 0) : null;
    }
    CommitRecord.Builder record = PutOutcomes.record(info).setKind(CommitRecord.Kind.STATIONS);
    Done done =
        writer.commit(
            state, batch, diff.shortened(ListDiff.surplusMax(state.edits())), command, record);
    return done == null ? null : PutOutcomes.of(info, tally, done.getCommit());
  }

  private static @Nullable PutOutcome replayed(CatalogueState state, PutInfo info) {
    PutOptions.Token token = info.options().token();
    if (token == null) {
      return null;
    }
    TokenWindow.Verdict verdict = PutOutcomes.verdict(state, info, token);
    if (verdict instanceof TokenWindow.Verdict.Replay replay) {
      return PutOutcomes.replayed(replay.record());
    }
    // Only the log can refuse for a full window, because it drops expired tokens first.
    ApiException refusal =
        verdict instanceof TokenWindow.Verdict.Full ? null : PutOutcomes.refusal(verdict, token);
    if (refusal != null) {
      throw refusal;
    }
    return null;
  }
}
