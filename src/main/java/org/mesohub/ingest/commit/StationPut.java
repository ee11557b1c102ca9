package org.mesohub.ingest.commit;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.StationDescription;
import org.mesohub.catalog.StationPages;
import org.mesohub.catalog.TokenWindow;
import org.mesohub.ingest.IngestLimits;
import org.mesohub.ingest.RunUpload;
import org.mesohub.ingest.station.EditWriter;
import org.mesohub.ingest.station.ListDiff;
import org.mesohub.notice.Notice;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Done;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.StationsDelta;
import org.mesohub.retrieval.Blocking;
import org.mesohub.retrieval.NetworkSpellings;
import org.mesohub.segment.ChunkId;
import org.mesohub.station.Change;
import org.mesohub.station.Description;
import org.mesohub.station.Edit;
import org.mesohub.station.Stamp;
import org.mesohub.store.RejectStore;

/**
 * Commits a station list as one batch of edits. Until all members can read those, it rewrites the
 * undated descriptions instead. Blocks.
 */
public record StationPut(EditWriter writer, RejectStore rejects) {

  private static final long REJECTS_TIMEOUT_MS = 30_000;

  public PutOutcome commit(PutInfo info, List<Edit> list) {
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
    var warnings = new ArrayList<Notice>();
    boolean dated = writer.isSupported(state);
    var diff = new ListDiff(writer.described(state), dated ? list : undated(state, list, warnings));
    if (diff.stations() > IngestLimits.STATIONS_MAX) {
      throw ApiException.invalid(
          "this list would raise the number of described stations to "
              + diff.stations()
              + ", and the limit is "
              + IngestLimits.STATIONS_MAX
              + "; nothing was stored: put a list of fewer stations");
    }
    warnings.addAll(diff.warnings());
    PutInfo info = read.with(warnings);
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
    String source = info.options().source();
    CommitRecord.Builder record = PutOutcomes.record(info).setKind(CommitRecord.Kind.STATIONS);
    Done done =
        dated
            ? writer.commit(
                state,
                EditWriter.batch(
                    diff.edits(),
                    info.options().principal(),
                    source.isEmpty() ? Stamp.UNNAMED : source),
                diff.shortened(ListDiff.surplusMax(state.edits())),
                command,
                record)
            : writer.propose(
                upload ->
                    Entry.newBuilder()
                        .setCommitRows(
                            command
                                .setCondemnEpoch(state.condemnEpoch())
                                .setStations(rewritten(state, diff.edits(), source, upload)))
                        .setRecord(
                            EditWriter.withNetworks(
                                record,
                                list.stream().map(line -> line.station().network()).toList())));
    return done == null ? null : PutOutcomes.of(info, tally, done.getCommit());
  }

  /**
   * Reduces a list to the fields that older members can store. Throws UNAVAILABLE if it has dates.
   */
  private List<Edit> undated(CatalogueState state, List<Edit> list, List<Notice> warnings) {
    var plain = new ArrayList<Edit>();
    for (Edit line : list) {
      if (!line.period().equals(TimeRange.ALL)) {
        writer.requireSupport(state);
      }
      if (line.change() instanceof Change.Describe describe) {
        plain.add(line.with(Change.Describe.listed(describe.values())));
      }
    }
    warnings.add(
        Notice.warning(
            "not every member is known to support station records, so this list cannot be reverted"
                + (plain.equals(list)
                    ? ""
                    : ", and its further columns were not stored: put it again after the upgrade")));
    return plain;
  }

  private StationsDelta.Builder rewritten(
      CatalogueState state, List<Edit> list, String source, RunUpload upload) {
    SortedMap<StationKey, StationDescription> all =
        new TreeMap<>(writer.described(state).undated());
    var spellings =
        new NetworkSpellings(
            Stream.concat(all.keySet().stream(), list.stream().map(Edit::station))
                .map(StationKey::network)
                .toList());
    for (Edit line : list) {
      StationKey key = line.station();
      Description values = ((Change.Describe) line.change()).values();
      // Readers combine the spellings of a network, so the others must not contradict the line.
      // Nothing is copied between them: they may have different sharing policies.
      for (String network : spellings.of(key.network())) {
        if (!network.equals(key.network())) {
          all.computeIfPresent(
              new StationKey(network, key.station()),
              (other, old) ->
                  new StationDescription(
                      other, old.description().withoutChangesOf(values), old.source()));
        }
      }
      all.merge(key, new StationDescription(key, values, source), StationDescription::with);
    }
    return StationsDelta.newBuilder()
        .addAllBasis(hashes(state.stationPages()))
        .addAllPages(
            hashes(StationPages.encode(all.values()).stream().map(upload::addPage).toList()));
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

  private static List<ByteString> hashes(List<ChunkId> ids) {
    return ids.stream().map(id -> ByteString.copyFrom(id.hash())).toList();
  }
}
