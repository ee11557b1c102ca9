package org.mesohub.node.service;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.settings.Settings;
import org.mesohub.api.settings.StoredDisclosures;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.federation.LocalCommits;
import org.mesohub.input.ingest.Ingest;
import org.mesohub.node.deletion.CopyDeletion;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;

/**
 * Implements {@code LocalCommits} with this node's components, for replication between clusters.
 */
public record LocalCommitsAdapter(
    Vertx vertx,
    WorkerExecutor workers,
    CatalogueLog catalogue,
    QueryEngine engine,
    Pins pins,
    Ingest ingest,
    BooleanSupplier leading,
    Consumer<String> archive)
    implements LocalCommits {

  @Override
  public void archiveCopies(String partner) {
    withApiErrors(() -> {
      archive.accept(partner);
      return partner;
    });
  }

  @Override
  public boolean guardsCopies() {
    return ingest.committer().mayWrite(Snapshots.WITH_PUBLIC_EDITS);
  }

  @Override
  public void withhold(String network, List<String> variables) {
    Registers registers = catalogue.state().registers();
    Disclosure present =
        StoredDisclosures.of(registers, NameRegisters.former(registers)).of(network);
    var more =
        new Disclosure(
            false, present.indoor(), present.shown(), Set.copyOf(variables), present.attributes());
    new Settings(catalogue)
        .update(
            StoredDisclosures.KIND,
            network,
            stored -> StoredDisclosures.write(network, present.and(more)));
  }

  @Override
  public boolean leads() {
    return leading.getAsBoolean();
  }

  @Override
  public CatalogueState now() {
    return catalogue.state();
  }

  @Override
  public Kept keep() {
    Pins.Pinned pinned = pins.pin(catalogue::state);
    return new Kept() {
      @Override
      public CatalogueState state() {
        return pinned.state();
      }

      @Override
      public void close() {
        pinned.pin().close();
      }
    };
  }

  @Override
  public boolean set(String register, long basis, ByteString value) {
    Applied applied =
        withApiErrors(() -> catalogue.propose(Registers.entry(register, basis, value)));
    if (applied.hasRefused()) {
      throw ApiException.invalid(applied.getRefused().getMessage());
    }
    return !applied.hasConflict();
  }

  @Override
  public Future<PutOutcome> take(VersionBatch rows, String principal) {
    return ApiErrors.translated(
        workers
            .executeBlocking(() -> ingest.take(rows, principal), false)
            .compose(stored -> Future.fromCompletionStage(stored, vertx.getOrCreateContext())));
  }

  @Override
  public List<Edit> editsAfter(long commit) {
    return withApiErrors(() -> ingest.editsAfter(commit));
  }

  @Override
  public boolean takeEdits(List<Edit> edits, String from) {
    return withApiErrors(() -> ingest.takeEdits(edits, from));
  }

  @Override
  public void deleteCopies(Tombstone deletion) {
    var copies = new CopyDeletion(catalogue, engine, pins);
    boolean applied =
        withApiErrors(() ->
            copies.tryApply(deletion)
                || ingest.committer().exclusively(() -> copies.tryApply(deletion)).join());
    if (!applied) {
      throw ApiException.unavailable(
          "other commits conflicted with the deletion; it will be retried");
    }
  }

  private static <T> T withApiErrors(Supplier<T> call) {
    try {
      return call.get();
    } catch (RuntimeException e) {
      throw ApiErrors.toApi(e);
    }
  }

  @Override
  public @Nullable VersionBatch undoneCorrections(VersionBatch taken) {
    return withApiErrors(() -> Optional.ofNullable(ingest.undoneCorrections(taken))).orElse(null);
  }

  @Override
  public boolean isRecorded(StationKey station, FieldMeaning stored) {
    return ingest.isRecorded(station, stored);
  }
}
