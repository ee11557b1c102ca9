package org.mesohub.input.ingest.aside;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.StationEdits;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Renames;
import org.mesohub.observation.station.Shifts;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.v1.AsideRequest.Action;
import org.mesohub.proto.v1.AsideResponse;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.AsideObjects;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.ObjectIndex;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.support.concurrent.Optimistic;

/**
 * Lists, applies and discards the rows that puts have set aside. Rows are stored before their
 * object is removed, so an interrupted request loses none, and can be repeated. Blocks; for one
 * thread at a time.
 */
public record AsideService(
    CatalogueLog catalogue,
    ChunkSource chunks,
    Pins pins,
    Supplier<RunUpload> uploads,
    NetworkRules networks,
    Putter putter) {
  /** Stores rows of one source as a put, and returns its commit; 0 if it changes nothing. */
  public interface Putter {
    long put(VersionBatch sorted, String source, String principal);
  }

  public AsideResponse run(StationEdits.Aside request) {
    catalogue.confirmed();
    var listing = new AsideListing();
    try (Pins.Pinned pinned = pins.pin(catalogue::rows)) {
      CatalogueState state = pinned.state();
      for (StoredObject object : new AsideObjects(state, index()).all()) {
        run(state, object, request, listing);
      }
    }
    return listing.build();
  }

  private ObjectIndex index() {
    return new ObjectIndex(chunks::page);
  }

  private void run(
      CatalogueState state, StoredObject object, StationEdits.Aside request, AsideListing listing) {
    VersionBatch stored = Chunk.open(chunks.page(object.content().root())).versions();
    VersionBatch all = atPresentKeys(state, stored, object.timeMicros());
    ObservationBatch rows = all.rows();
    Renames renames = state.edits().ledger().renames();
    Predicate<StationKey> isNamed =
        networks.canonical(request.selection()).withAllIds(renames).covering();

    var taken = new BitSet();
    for (int row = 0; row < rows.rows(); row++) {
      long time = rows.timeMicros()[row];
      StationKey station = renames.current(rows.stationAt(row), time);
      if (request.networks().test(station.network())
          && isNamed.test(station)
          && request.selection().range().contains(time)
          && (request.source().isEmpty() || request.source().equals(all.originAt(row).source()))) {
        Approval approval = state.edits().approvals().ofRow(rows, row);
        listing.add(all, row, station, approval, object.timeMicros());
        taken.set(
            row,
            request.action() == Action.DISCARD
                || (request.action() == Action.APPLY && approval == null));
      }
    }
    if (taken.isEmpty()) {
      return;
    }

    if (request.action() == Action.APPLY) {
      taken.stream()
          .boxed()
          .collect(Collectors.groupingBy(row -> all.originAt(row).source()))
          .forEach((source, own) ->
              listing.addCommit(
                  putter.put(
                      Sorter.sort(pick(all, own.stream().mapToInt(row -> row))),
                      source,
                      request.principal())));
    }
    taken.flip(0, rows.rows());
    replace(object, pick(stored, taken.stream()), request.principal());
  }

  /**
   * Networks may have been renamed, and rows shifted, since these were set aside. They rank by that
   * moment, so that a value which was put later prevails, or else just above what a shift has
   * moved.
   */
  private VersionBatch atPresentKeys(CatalogueState state, VersionBatch stored, long sentMicros) {
    ObservationBatch rows = networks.canonical(stored.rows());
    IntFunction<Shifts.Place> place =
        row ->
            state.edits().shifts().moved(rows.stationAt(row), rows.timeMicros()[row], sentMicros);
    return VersionBatch.of(
        Batches.withTimes(rows, row -> place.apply(row).timeMicros()),
        row -> stored.originAt(row).rewritten(place.apply(row).sinceMicros()));
  }

  private static VersionBatch pick(VersionBatch all, IntStream rows) {
    int[] picks = rows.toArray();
    return Batches.gather(all, picks, picks.length);
  }

  private void replace(StoredObject object, VersionBatch rest, String principal) {
    RunUpload upload = uploads.get();
    try {
      if (rest.rows().rows() > 0) {
        long epoch = catalogue.state().condemnEpoch();
        List<StoredObject> parts = upload.addAside(rest, object.timeMicros());
        upload.settle();
        for (StoredObject part : parts) {
          propose(principal, state -> new AsideObjects(state, index()).addition(part, epoch));
        }
      }
    } finally {
      upload.release();
    }
    propose(
        principal,
        state ->
            Optional.ofNullable(state.objects().find(index(), object.id()))
                .map(found -> state.objects().deletion(index(), object.id())));
  }

  private void propose(String principal, Function<CatalogueState, Optional<Entry.Builder>> change) {
    var record = CommitRecord.newBuilder().setPrincipal(principal);
    boolean isDone =
        Optimistic.retry(() -> {
          try (Pins.Pinned pinned = pins.pin(catalogue::rows)) {
            return change
                .apply(pinned.state())
                .map(entry -> catalogue.propose(entry.setRecord(record)).hasDone())
                .orElse(true);
          }
        });
    if (!isDone) {
      throw ApiException.overloaded(
          "repeated write conflicts on the rows that were set aside; none is lost: try again");
    }
  }
}
