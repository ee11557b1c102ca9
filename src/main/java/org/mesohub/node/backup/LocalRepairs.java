package org.mesohub.node.backup;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.mesohub.api.Damage;
import org.mesohub.api.Repairs;
import org.mesohub.node.upkeep.Upkeep;
import org.mesohub.node.upkeep.damage.Repairer;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.support.concurrent.Threads;

/** Runs repairs of lost chunks on threads of their own: reading every chunk may take hours. */
public record LocalRepairs(Vertx vertx, Repairer repairer, Upkeep upkeep) implements Repairs {
  /** Longest wait for garbage collection after a drop, seconds. */
  private static final long COLLECT_WAIT_S = 30;

  @Override
  public Future<Damage> check(boolean readAll) {
    return run(readAll ? repairer.monitor()::checkReadingAll : repairer.monitor()::check);
  }

  @Override
  public Future<Void> refill(List<Blob> chunks) {
    return run(
            () -> {
              repairer.refill(chunks);
              return chunks;
            })
        .mapEmpty();
  }

  /** Collects the corrupt chunks at once, or the next scrub would report them again. */
  @Override
  public Future<Dropped> drop(Set<ChunkId> ids, boolean dryRun) {
    return run(() -> {
      Dropped dropped = repairer.drop(ids, dryRun);
      if (!dryRun) {
        upkeep.afterRepair().completeOnTimeout(null, COLLECT_WAIT_S, TimeUnit.SECONDS).join();
      }
      return dropped;
    });
  }

  <T> Future<T> run(Supplier<T> work) {
    Executor own = task -> Threads.daemon("mesohub-damage-repair", task).start();
    return ApiErrors.translated(
        Future.fromCompletionStage(
            CompletableFuture.supplyAsync(work, own), vertx.getOrCreateContext()));
  }
}
