package org.mesohub.api.access;

import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.routing.Sharing;
import org.mesohub.storage.segment.ChunkId;

/**
 * Objects belong to no network. A token that is limited to networks gets only what a visitor does.
 * Anonymous readers see those that sharing policies leave public, and no source file, which has all
 * columns.
 */
record ScopedObjects(ObjectApi objects, NetworkView view) implements ObjectApi {

  private boolean shows(String id) {
    return view.scope().networks().isEmpty()
        && !Sharing.hides(view.restricted(), id)
        && (view.disclosures().isWhole() || !Sharing.hides(NetworkView.NO_NETWORK, id));
  }

  private <T> Future<T> forbidden(String id) {
    return Future.failedFuture(view.scope().forbidden("object " + id));
  }

  @Override
  public Future<Upload> put(Wanted object) {
    return forbidden(object.id());
  }

  @Override
  public Future<Item> delete(String id) {
    return forbidden(id);
  }

  @Override
  public Future<Reading> get(String id, long from, long to) {
    return shows(id) ? objects.get(id, from, to) : forbidden(id);
  }

  @Override
  public Future<Item> stat(String id) {
    return shows(id) ? objects.stat(id) : forbidden(id);
  }

  @Override
  public Future<Blocks> blocks(String id, @Nullable ChunkId hash, long first, long end) {
    return shows(id) ? objects.blocks(id, hash, first, end) : forbidden(id);
  }

  @Override
  public Future<Listing> list(Filter filter) {
    return shows(filter.prefix())
        ? objects.list(filter).map(this::filtered)
        : Future.failedFuture(view.scope().forbidden("these objects"));
  }

  private Listing filtered(Listing all) {
    return new Listing() {
      @Override
      public Future<@Nullable List<Item>> next() {
        return all.next()
            .map(items ->
                items == null ? null : items.stream().filter(item -> shows(item.id())).toList());
      }

      @Override
      public List<PeerOutcome> peers() {
        return all.peers();
      }

      @Override
      public void close() {
        all.close();
      }
    };
  }
}
