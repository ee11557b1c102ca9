package org.mesohub.storage.store;

import de.bwaldvogel.mongo.bson.Document;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.h2.mvstore.MVStore;
import org.mesohub.storage.store.engine.EngineBackend;

/** Commands to the engine over a store, without a connection. */
public final class EngineFixture {
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final EngineBackend backend;

  public EngineFixture(MVStore store) {
    backend = new EngineBackend(store);
  }

  public Document command(String name, Document arguments) {
    var command = new Document(name, "chunks");
    command.putAll(arguments);
    return backend.handleCommand(channel, "mesohub", name, command.append("$db", "mesohub"));
  }

  public void insert(List<Document> documents) {
    command("insert", new Document("documents", documents));
  }

  public void delete(Iterable<String> ids) {
    var which = new Document("_id", new Document("$in", ids));
    var deletion = new Document("q", which).append("limit", 0);
    command("delete", new Document("deletes", List.of(deletion)));
  }

  /** Ids of all documents, each of them read. */
  public Set<String> ids() {
    return ids(command("find", new Document("filter", new Document())));
  }

  /** Ids that are said to be there: no document is read. */
  public Set<String> present() {
    var all = new Document("_id", new Document("$gte", ""));
    return ids(
        command("find", new Document("filter", all).append("projection", new Document("_id", 1))));
  }

  public static Set<String> ids(Document answer) {
    Set<String> ids = new TreeSet<>();
    var found = (Iterable<?>) ((Document) answer.get("cursor")).get("firstBatch");
    found.forEach(document -> ids.add((String) ((Document) document).get("_id")));
    return ids;
  }
}
