package org.mesohub.storage.store.engine;

import de.bwaldvogel.mongo.MongoDatabase;
import de.bwaldvogel.mongo.backend.AbstractMongoCollection;
import de.bwaldvogel.mongo.backend.ArrayFilters;
import de.bwaldvogel.mongo.backend.CollectionOptions;
import de.bwaldvogel.mongo.backend.CursorRegistry;
import de.bwaldvogel.mongo.backend.DocumentWithPosition;
import de.bwaldvogel.mongo.backend.Index;
import de.bwaldvogel.mongo.backend.QueryResult;
import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.oplog.Oplog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A collection of the embedded engine.
 *
 * <p>One writer at a time; readers never wait for it. A query for ids alone is answered from the
 * index, because reading a document means reading its chunk.
 *
 * <p>A document is written before its index entry and removed after it. A crash in between leaves a
 * document that no index names: it takes space and nothing else. But a commit takes one map after
 * the other, documents first, amid such a change as well, so a crash may also leave an id in the
 * index whose document is not there, and whose position another one would get later. Such ids go
 * when the collection is opened: repair would count them as replicas. Whether an id is taken is
 * asked of the document all the same, and no id removes another's.
 */
public final class EngineCollection extends AbstractMongoCollection<Object> {
  private static final Logger LOG = LoggerFactory.getLogger(EngineCollection.class);
  private static final String ID = "_id";

  private final DocumentMaps documents;
  private @Nullable EngineIndex idIndex;

  /** Number of times that {@link #salvage} has run. */
  private volatile long salvages;

  private volatile boolean indexChecked;

  EngineCollection(
      MongoDatabase database,
      String name,
      CollectionOptions options,
      DocumentMaps documents,
      CursorRegistry cursors) {
    super(database, name, options, cursors);
    this.documents = documents;
  }

  @Override
  public void addIndex(Index<Object> index) {
    super.addIndex(index);
    if (index instanceof EngineIndex engineIndex && index.getName().equals("_id_")) {
      forgetLost(engineIndex);
      idIndex = engineIndex;
    }
  }

  private void forgetLost(EngineIndex ids) {
    try {
      ids.removeNewest(position -> documents.isBeyond((Long) position));
    } catch (MVStoreException | ClassCastException e) { // a damaged page: the first use salvages it
      LOG.warn("the ids of {} could not be compared with their documents", getCollectionName(), e);
    }
  }

  @Override
  public synchronized void addDocument(Document document) {
    salvaging(() -> {
      forgetLost(document);
      super.addDocument(document);
      return null;
    });
  }

  @Override
  public synchronized void addDocuments(Stream<Document> added) {
    super.addDocuments(added);
  }

  @Override
  public synchronized List<Document> insertDocuments(List<Document> added, boolean isOrdered) {
    salvaging(() -> {
      added.forEach(this::forgetLost);
      return null;
    });
    return super.insertDocuments(added, isOrdered);
  }

  /** Removes the id of a document from the index if it is only there. */
  private void forgetLost(Document added) {
    EngineIndex index = idIndex;
    if (index == null || !(added.get(ID) instanceof String id)) {
      return;
    }
    Document named = new Document(ID, id);
    @Nullable Object position = index.getPosition(named);
    if (position != null && at(position, id) == null) {
      index.remove(named);
    }
  }

  /** Runs an operation; if it meets damage in the store file, once more after {@link #salvage}. */
  private <T extends @Nullable Object> T salvaging(Supplier<T> operation) {
    long before = salvages;
    try {
      return operation.get();
    } catch (RuntimeException e) {
      if (!PrunableMap.isDamage(e) && !(e instanceof ClassCastException)) {
        throw e;
      }
      salvage(before, e.toString());
      return operation.get();
    }
  }

  /**
   * Cuts damaged pages and makes the index agree with the documents that are left. It reads every
   * document, and writers wait meanwhile. Afterwards what was damaged is absent and can be stored
   * again.
   *
   * @param seen {@link #salvages} before the damage was met; nothing is done if another thread has
   *     run one since
   */
  private synchronized void salvage(long seen, String cause) {
    if (salvages != seen) {
      return;
    }
    LOG.error(
        "the store file is damaged in collection {} ({}); unreadable documents are removed. Check the disk",
        getCollectionName(),
        cause);
    documents.prune();
    EngineIndex index = idIndex;
    if (index != null) {
      Map<Long, Object> ids = new HashMap<>();
      for (long position : documents.positions().toList()) {
        @Nullable Document document = documents.get(position);
        @Nullable Object id = document == null ? null : document.get(ID);
        if (id == null) {
          documents.remove(position);
        } else {
          ids.put(position, id);
        }
      }
      index.prune();
      index.retain((id, position) -> id.equals(ids.get(position)));
      ids.forEach((position, id) -> index.restore(id, position));
    }
    salvages++;
  }

  /** The document with an id, which nobody may change. */
  public @Nullable Document find(String id) {
    long before = salvages;
    @Nullable Document document = salvaging(() -> lookUp(id));
    if (document == null && !indexChecked) {
      checkIndex();
      return find(id);
    }
    if (document == null && salvaging(() -> isMisindexed(id))) {
      salvage(before, "the index does not lead to document " + id);
      return lookUp(id);
    }
    return document;
  }

  /**
   * One damaged key hides its intact neighbours from a search, so the first miss checks the order.
   */
  private synchronized void checkIndex() {
    EngineIndex index = idIndex;
    if (!indexChecked && index != null && index.prune()) {
      salvage(salvages, "a page of the index is damaged");
    }
    indexChecked = true;
  }

  /** Whether the index has an id whose document is another one, or none. */
  private boolean isMisindexed(String id) {
    EngineIndex index = idIndex;
    if (index == null || index.getPosition(new Document(ID, id)) == null) {
      return false;
    }
    synchronized (this) { // a writer changes the one after the other
      return index.getPosition(new Document(ID, id)) != null && lookUp(id) == null;
    }
  }

  private @Nullable Document lookUp(String id) {
    EngineIndex index = idIndex;
    return index == null ? null : at(index.getPosition(new Document(ID, id)), id);
  }

  /** The document at a position, provided that it has this id. */
  private @Nullable Document at(@Nullable Object position, String id) {
    @Nullable Document document = position == null ? null : documents.get((Long) position);
    return document != null && id.equals(document.get(ID)) ? document : null;
  }

  /**
   * Adds those documents whose ids, which are strings, are not there, or hold other bytes in a
   * field.
   */
  public synchronized void addAbsent(List<Document> added, String field) {
    for (Document document : added) {
      if (!(document.get(ID) instanceof String id)) {
        continue;
      }
      @Nullable Document stored = find(id);
      EngineIndex index = idIndex;
      if (stored == null) {
        addDocument(document);
      } else if (index != null && !Objects.equals(stored.get(field), document.get(field))) {
        handleUpdate(Objects.requireNonNull(index.getPosition(stored)), stored, document);
      }
    }
  }

  @Override
  public synchronized Document findAndModify(Document query) {
    return salvaging(() -> super.findAndModify(query));
  }

  @Override
  public synchronized Document updateDocuments(
      Document selector,
      Document update,
      ArrayFilters filters,
      boolean isMulti,
      boolean isUpsert,
      Oplog oplog) {
    return salvaging(
        () -> super.updateDocuments(selector, update, filters, isMulti, isUpsert, oplog));
  }

  @Override
  public synchronized int deleteDocuments(Document selector, int limit, Oplog oplog) {
    return salvaging(() -> deleteMatching(selector, limit, oplog));
  }

  private int deleteMatching(Document selector, int limit, Oplog oplog) {
    EngineIndex index = idIndex;
    Document named = new Document(ID, selector.get(ID));
    if (index == null || !index.isCovered(named) || limit > 0) {
      return super.deleteDocuments(selector, limit, oplog);
    }
    Document conditions = new Document();
    conditions.putAll(selector);
    conditions.remove(ID);
    int removed = 0;
    // One after the other: together they may be larger than the heap.
    for (String id : index.values(named, false).toList()) {
      removed += delete(index, id, conditions) ? 1 : 0;
    }
    return removed;
  }

  /** Removes a document that meets the conditions, or an id that is only in the index. */
  private boolean delete(EngineIndex index, String id, Document conditions) {
    Document named = new Document(ID, id);
    @Nullable Object position = index.getPosition(named);
    @Nullable Document document = at(position, id);
    if (document != null && !documentMatchesQuery(document, conditions)) {
      return false;
    }
    index.remove(named);
    if (document != null) {
      removeDocument(position);
    }
    return true;
  }

  @Override
  public synchronized void removeDocument(Document document) {
    super.removeDocument(document);
  }

  @Override
  protected QueryResult queryDocuments(
      Document query,
      @Nullable Document orderBy,
      int skip,
      int limit,
      int batchSize,
      @Nullable Document projection) {
    return salvaging(() -> query(query, orderBy, skip, limit, batchSize, projection));
  }

  private QueryResult query(
      Document query,
      @Nullable Document orderBy,
      int skip,
      int limit,
      int batchSize,
      @Nullable Document projection) {
    EngineIndex index = idIndex;
    if (index != null && query.size() > 1 && query.containsKey(ID)) {
      // The server looks an index up for its own field alone, and would read all documents.
      Document named = new Document(ID, query.get(ID));
      if (index.isCovered(named)) {
        return matchDocuments(
            query, index.getPositions(named), orderBy, skip, limit, batchSize, projection);
      }
    }
    if (index == null || !onlyIds(projection) || skip != 0 || !index.isCovered(query)) {
      return super.queryDocuments(query, orderBy, skip, limit, batchSize, projection);
    }
    boolean descending = false;
    if (orderBy != null && !orderBy.isEmpty()) {
      if (!orderBy.keySet().equals(Set.of(ID)) || !index.isRange(query)) {
        return super.queryDocuments(query, orderBy, skip, limit, batchSize, projection);
      }
      descending = orderBy.get(ID) instanceof Number direction && direction.intValue() < 0;
    }
    Stream<String> ids = index.values(query, descending);
    return createQueryResult(
        (limit > 0 ? ids.limit(limit) : ids).map(id -> new Document(ID, id)).toList(), batchSize);
  }

  private static boolean onlyIds(@Nullable Document projection) {
    return projection != null
        && projection.keySet().equals(Set.of(ID))
        && projection.get(ID) instanceof Number wanted
        && wanted.intValue() == 1;
  }

  @Override
  protected QueryResult matchDocuments(
      Document query,
      Iterable<Object> positions,
      @Nullable Document orderBy,
      int skip,
      int limit,
      int batchSize,
      @Nullable Document projection) {
    // A document may go between the look-up of its position and this read.
    Stream<Document> found =
        StreamSupport.stream(positions.spliterator(), false)
            .map(this::getDocument)
            .filter(Objects::nonNull);
    return matchDocumentsFromStream(found, query, orderBy, skip, limit, batchSize, projection);
  }

  @Override
  protected QueryResult matchDocuments(
      Document query,
      @Nullable Document orderBy,
      int skip,
      int limit,
      int batchSize,
      @Nullable Document projection) {
    Stream<Document> all = streamAllDocumentsWithPosition().map(DocumentWithPosition::getDocument);
    return matchDocumentsFromStream(all, query, orderBy, skip, limit, batchSize, projection);
  }

  /**
   * A copy of the maps (not of binary values): the caller may change it, the store's cache shares
   * it.
   */
  @Override
  protected @Nullable Document getDocument(Object position) {
    Document document = documents.get((Long) position);
    return document == null ? null : document.cloneDeeply();
  }

  @Override
  protected Stream<DocumentWithPosition<Object>> streamAllDocumentsWithPosition() {
    return documents
        .positions()
        .flatMap(position -> {
          @Nullable Document document = getDocument(position);
          return document == null
              ? Stream.empty()
              : Stream.of(new DocumentWithPosition<>(document, position));
        });
  }

  @Override
  protected Object addDocumentInternal(Document document) {
    return documents.add(document);
  }

  @Override
  protected void handleUpdate(Object position, Document oldDocument, Document newDocument) {
    documents.replace((Long) position, newDocument);
  }

  @Override
  protected void removeDocument(Object position) {
    documents.remove((Long) position);
  }

  @Override
  public int count() {
    return (int) Math.min(documents.count(), Integer.MAX_VALUE);
  }

  @Override
  public boolean isEmpty() {
    return documents.count() == 0;
  }

  @Override
  protected boolean tracksDataSize() {
    return false;
  }

  @Override
  protected void updateDataSize(int delta) {}

  @Override
  protected int getDataSize() {
    return 0;
  }
}
