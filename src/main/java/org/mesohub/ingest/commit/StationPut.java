package org.mesohub.ingest.commit;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.StationDescription;
import org.mesohub.catalog.StationPages;
import org.mesohub.catalog.TokenWindow;
import org.mesohub.cluster.CatalogueLog;
import org.mesohub.cluster.LogException;
import org.mesohub.concurrent.Optimistic;
import org.mesohub.ingest.IngestLimits;
import org.mesohub.ingest.Leases;
import org.mesohub.ingest.RunUpload;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.StationsDelta;
import org.mesohub.retrieval.Blocking;
import org.mesohub.retrieval.NetworkSpellings;
import org.mesohub.retrieval.Pins;
import org.mesohub.retrieval.StationRegister;
import org.mesohub.segment.ChunkId;
import org.mesohub.station.Description;
import org.mesohub.store.ChunkStore;
import org.mesohub.store.RejectStore;

/**
 * Commits a station list: diffs it against the stored descriptions, rewrites all of them as pages,
 * and proposes these by compare-and-set. Blocks; for the committer's thread.
 */
public final class StationPut {
  /** More networks might not fit into a log entry. */
  private static final int RECORDED_NETWORKS_MAX = 4_096;

  /** Longest wait for the store to keep rejects, milliseconds. */
  private static final long REJECTS_TIMEOUT_MS = 30_000;

  private final CatalogueLog catalogue;
  private final StationRegister register;
  private final ChunkStore store;
  private final RejectStore rejects;
  private final Leases leases;
  private final Pins pins;

  public StationPut(
      CatalogueLog catalogue, ChunkStore store, RejectStore rejects, Leases leases, Pins pins) {
    this.catalogue = catalogue;
    this.register = new StationRegister(store);
    this.store = store;
    this.rejects = rejects;
    this.leases = leases;
    this.pins = pins;
  }

  public PutOutcome commit(PutInfo info, List<StationDescription> list) {
    return Optimistic.retry(
            Optimistic.ATTEMPTS_MAX,
            attempt -> {
              try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
                return attempt(pinned.state(), info, list, attempt);
              }
            })
        .orElseThrow(
            () ->
                new ApiException(
                    ApiException.Reason.OVERLOADED,
                    "repeated write conflicts with other station lists; nothing was stored, try again"));
  }

  /** One try; null when it is to be tried again. */
  private @Nullable PutOutcome attempt(
      CatalogueState state, PutInfo info, List<StationDescription> list, int attempt) {
    PutOutcome replayed = replayed(state, info);
    if (replayed != null) {
      return replayed;
    }
    SortedMap<StationKey, StationDescription> all = new TreeMap<>(register.of(state));
    PutTally tally = merge(all, list);
    boolean dryRun = info.options().dryRun();
    if (!dryRun && attempt == 0 && !info.firstRejects().isEmpty()) {
      Blocking.await(rejects.add(info.firstRejects()), REJECTS_TIMEOUT_MS, "the store");
    }
    if (dryRun) {
      return PutOutcomes.of(info, tally, 0);
    }
    if (!tally.changes()) {
      // A leader that was succeeded unawares may know only what was described before.
      if (!catalogue.confirmed().stationPages().equals(state.stationPages())) {
        return null;
      }
      if (info.options().token() == null) {
        return PutOutcomes.of(info, tally, 0);
      }
    }
    var upload = new RunUpload(store, leases, catalogue::state, Runnable::run);
    boolean settled = true;
    try {
      return propose(state, info, list, tally, tally.changes() ? pages(upload, all) : null);
    } catch (LogException e) {
      settled = e.reason() != LogException.Reason.INDETERMINATE;
      throw e;
    } finally {
      // An entry that may still be applied keeps its pages until the node restarts and knows.
      if (settled) {
        upload.release();
      }
    }
  }

  private static @Nullable PutOutcome replayed(CatalogueState state, PutInfo info) {
    PutOptions.Token token = info.options().token();
    if (token == null) {
      return null;
    }
    TokenWindow.Verdict verdict =
        state
            .tokens()
            .check(token.client(), token.sequence(), Objects.requireNonNull(info.content()));
    if (verdict instanceof TokenWindow.Verdict.Replay replay) {
      return PutOutcomes.replayed(replay.record());
    }
    // A full window is for the log to tell: only there are tokens that are too old dropped first.
    ApiException refusal =
        verdict instanceof TokenWindow.Verdict.Full ? null : PutOutcomes.refusal(verdict, token);
    if (refusal != null) {
      throw refusal;
    }
    return null;
  }

  /** Adds a list to what is described, line by line. */
  private static PutTally merge(
      SortedMap<StationKey, StationDescription> all, List<StationDescription> list) {
    long stored = 0;
    long unchanged = 0;
    long corrected = 0;
    var spellings =
        new NetworkSpellings(
            Stream.concat(all.keySet().stream(), list.stream().map(StationDescription::key))
                .map(StationKey::network)
                .toList());
    for (StationDescription station : list) {
      StationDescription old = all.get(station.key());
      StationDescription merged = old == null ? station : old.with(station);
      boolean superseded = supersedeOtherSpellings(all, station, spellings);
      if (old == null) {
        stored++;
      } else if (merged.equals(old) && !superseded) {
        unchanged++;
      } else {
        corrected++;
      }
      all.put(station.key(), merged);
    }
    if (all.size() > IngestLimits.STATIONS_MAX) {
      throw new ApiException(
          ApiException.Reason.INVALID,
          "this list would raise the number of described stations to "
              + all.size()
              + ", and the limit is "
              + IngestLimits.STATIONS_MAX
              + "; nothing was stored: put a list of fewer stations");
    }
    return new PutTally(stored, unchanged, corrected, 0);
  }

  /**
   * Removes what a line contradicts from the descriptions of its station under other spellings of
   * the network, so that readers, which combine them, see the latest. Nothing is copied between
   * them: they may have different sharing policies.
   *
   * @return whether any changed
   */
  private static boolean supersedeOtherSpellings(
      SortedMap<StationKey, StationDescription> all,
      StationDescription line,
      NetworkSpellings spellings) {
    boolean changed = false;
    for (String network : spellings.of(line.key().network())) {
      StationDescription other =
          network.equals(line.key().network())
              ? null
              : all.get(new StationKey(network, line.key().station()));
      if (other != null) {
        Description rest = other.description().withoutChangesOf(line.description());
        changed |= !rest.equals(other.description());
        all.put(other.key(), new StationDescription(other.key(), rest, other.source()));
      }
    }
    return changed;
  }

  private static List<ChunkId> pages(
      RunUpload upload, SortedMap<StationKey, StationDescription> all) {
    List<ChunkId> ids = new ArrayList<>();
    for (byte[] page : StationPages.encode(all.values())) {
      ids.add(upload.addPage(page));
    }
    upload.settle();
    return ids;
  }

  private @Nullable PutOutcome propose(
      CatalogueState state,
      PutInfo info,
      List<StationDescription> list,
      PutTally tally,
      @Nullable List<ChunkId> pages) {
    var command =
        CommitRows.newBuilder()
            .addPuts(PutOutcomes.put(info, tally))
            .setCondemnEpoch(state.condemnEpoch());
    if (pages != null) {
      command.setStations(
          StationsDelta.newBuilder()
              .addAllBasis(hashes(state.stationPages()))
              .addAllPages(hashes(pages)));
    }
    List<String> networks =
        list.stream().map(one -> one.key().network()).distinct().sorted().toList();
    CommitRecord.Builder record =
        PutOutcomes.record(info)
            .addAllNetworks(networks.size() <= RECORDED_NETWORKS_MAX ? networks : List.of());
    Applied applied =
        catalogue.propose(Entry.newBuilder().setCommitRows(command).setRecord(record));
    return switch (applied.getResultCase()) {
      case DONE -> PutOutcomes.of(info, tally, pages == null ? 0 : applied.getDone().getCommit());
      case CONFLICT, REPLAYED -> null;
      case REFUSED ->
          throw new ApiException(
              ApiException.Reason.valueOf(applied.getRefused().getReason()),
              applied.getRefused().getMessage());
      case RESULT_NOT_SET -> throw new IllegalStateException("the catalogue did not respond");
    };
  }

  private static List<ByteString> hashes(List<ChunkId> ids) {
    return ids.stream().map(id -> ByteString.copyFrom(id.hash())).toList();
  }
}
