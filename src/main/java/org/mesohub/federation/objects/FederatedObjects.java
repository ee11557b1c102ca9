package org.mesohub.federation.objects;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.ObjectApi;
import org.mesohub.federation.objects.ObjectLocator.Found;
import org.mesohub.federation.objects.ObjectLocator.Holder;
import org.mesohub.federation.objects.ObjectLocator.Requester;
import org.mesohub.storage.segment.ChunkId;

/**
 * An {@code ObjectApi} decorator that falls back to other clusters for ids that are not stored
 * here. Puts and deletes are local.
 *
 * @param requester creates the context of each request, once the digests are confirmed
 */
public record FederatedObjects(
    ObjectApi local, ObjectLocator peers, Supplier<Future<Requester>> requester)
    implements ObjectApi {

  /** Builds a result from the peers that hold an object which is missing locally. */
  private interface RemoteRead<T> {
    T of(Requester requester, List<Holder> holders);
  }

  private <T> Future<T> orRemote(Future<T> localResult, String id, RemoteRead<T> remote) {
    return localResult.recover(e -> {
      if (!isMissing(e)) {
        return Future.failedFuture(e);
      }
      return requester
          .get()
          .compose(context ->
              peers.find(context, id, null).map(found -> remote.of(context, require(found, id))));
    });
  }

  static boolean isMissing(Throwable e) {
    return e instanceof ApiException error && error.reason() == Reason.NOT_FOUND;
  }

  private static List<Holder> require(Found found, String id) {
    if (found.holders().isEmpty()) {
      throw found.missing(id);
    }
    return found.holders();
  }

  @Override
  public Future<Upload> put(Wanted object) {
    return local.put(object);
  }

  @Override
  public Future<Reading> get(String id, long from, long to) {
    return orRemote(
        local.get(id, from, to),
        id,
        (context, holders) -> {
          long size = holders.get(0).object().size();
          long end = to == 0 ? size : Math.min(to, size);
          long first = Math.min(from, end);
          return new BlockRangeReader(
              peers.blocks(
                  context,
                  holders,
                  first / org.mesohub.storage.segment.object.TreeHash.BLOCK_BYTES,
                  BlockRangeReader.endBlock(first, end)),
              first,
              end);
        });
  }

  @Override
  public Future<Item> stat(String id) {
    return orRemote(local.stat(id), id, (context, holders) -> holders.get(0).object());
  }

  @Override
  public Future<Blocks> blocks(String id, @Nullable ChunkId hash, long first, long end) {
    return local.blocks(id, hash, first, end);
  }

  @Override
  public Future<Listing> list(Filter filter) {
    return requester
        .get()
        .compose(context ->
            local.list(filter).map(localResult -> peers.list(context, filter, localResult)));
  }

  @Override
  public Future<Item> delete(String id) {
    return local.delete(id);
  }
}
