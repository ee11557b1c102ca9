package org.mesohub.storage.store.mongo;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.mesohub.storage.store.Identity;
import org.mesohub.storage.store.StoreException;
import org.mesohub.storage.store.StoreException.Reason;

/** The identity document, which keeps two nodes from sharing a database. */
public record IdentityClaim(MongoCommands database) {
  static final String COLLECTION = "meta";
  static final String ID = "identity";
  private static final String LOCATION = "location";

  /**
   * Takes an empty database for its owner or accepts the one it has; any other fails as FOREIGN.
   */
  public Future<Identity> claim(Identity wanted) {
    return database
        .find(COLLECTION, ID)
        .compose(found -> found == null ? take(wanted) : compare(wanted, found));
  }

  public Future<Optional<Identity>> owner() {
    return database
        .find(COLLECTION, ID)
        .map(found -> Optional.ofNullable(found).map(IdentityClaim::identity));
  }

  /** The name under which its node last used this database; empty if it never did. */
  public Future<String> location() {
    return database
        .find(COLLECTION, LOCATION)
        .map(found -> found != null && found.getValue("name") instanceof String name ? name : "");
  }

  public Future<Void> setLocation(String name) {
    return database.replace(
        COLLECTION, new JsonObject().put(MongoCommands.ID, LOCATION).put("name", name));
  }

  public Future<Void> overwrite(Identity owner) {
    return database.replace(COLLECTION, document(owner));
  }

  private static JsonObject document(Identity owner) {
    return new JsonObject()
        .put(MongoCommands.ID, ID)
        .put("cluster", owner.cluster())
        .put("node", owner.node())
        .put("format", owner.format());
  }

  /** What is damaged in it becomes {@link Identity#UNREADABLE}, or format 0. */
  private static Identity identity(JsonObject document) {
    return new Identity(
        document.getValue("cluster") instanceof String cluster ? cluster : Identity.UNREADABLE,
        document.getValue("node") instanceof String node ? node : Identity.UNREADABLE,
        document.getValue("format") instanceof Number format ? format.intValue() : 0);
  }

  private Future<Identity> take(Identity wanted) {
    return database
        .ids(MongoChunkStore.COLLECTION, "", null, false, 1)
        .compose(chunks -> {
          if (!chunks.isEmpty()) {
            return foreign(
                "holds chunks but has no owner record. Choose an empty database for node "
                    + wanted.node()
                    + ".");
          }
          // Another node may have been quicker: what was stored decides.
          return database
              .insertAbsent(COLLECTION, List.of(document(wanted)))
              .compose(done -> database.find(COLLECTION, ID))
              .compose(stored ->
                  stored == null
                      ? Future.failedFuture(
                          new StoreException(
                              Reason.UNAVAILABLE,
                              "the identity document vanished from the database. Check"
                                  + " whether another process writes to it.",
                              null))
                      : compare(wanted, stored));
        });
  }

  private static Future<Identity> compare(Identity wanted, JsonObject document) {
    Identity found = identity(document);
    if (found.format() > wanted.format()) {
      return foreign(
          "has format "
              + found.format()
              + ", this release reads up to "
              + wanted.format()
              + ". Start the newer release that wrote it.");
    }
    if (!found.cluster().equals(wanted.cluster()) || !found.node().equals(wanted.node())) {
      return foreign(
          "belongs to node "
              + found.node()
              + " of cluster "
              + found.cluster()
              + ", this is node "
              + wanted.node()
              + " of cluster "
              + wanted.cluster()
              + ". Give each node a database of its own, or correct the configured names.");
    }
    return Future.succeededFuture(found);
  }

  private static <T> Future<T> foreign(String text) {
    return Future.failedFuture(new StoreException(Reason.FOREIGN, "the database " + text, null));
  }
}
