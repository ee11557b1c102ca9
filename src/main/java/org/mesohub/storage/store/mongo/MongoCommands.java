package org.mesohub.storage.store.mongo;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.bulk.BulkWriteError;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.mongo.BulkOperation;
import io.vertx.ext.mongo.BulkWriteOptions;
import io.vertx.ext.mongo.FindOptions;
import io.vertx.ext.mongo.MongoClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.store.DatabaseSpace;

/**
 * The few MongoDB commands that Mesohub uses; a real server (4.4 and later) and the embedded engine
 * respond to each alike.
 *
 * <p>Documents are found by {@code _id} only: one, some of a list, or a range in order. {@code
 * _id}s are strings.
 *
 * @param majority null for the embedded engine, whose look-ups wait for its commit in flight
 */
public record MongoCommands(MongoClient client, Bulkhead gate, @Nullable MajorityLookup majority) {
  public static final String ID = "_id";

  private static final JsonObject ONLY_ID = new JsonObject().put(ID, 1);

  /** Runs in turn an operation made of several calls of the client. */
  public <T extends @Nullable Object> Future<T> run(String what, Supplier<Future<T>> operation) {
    return gate.run(what, operation);
  }

  /** Inserts those documents whose ids are not there. The ids of all are durable afterwards. */
  Future<Void> insertAbsent(String collection, List<JsonObject> documents) {
    return insertAbsentFinding(collection, documents).mapEmpty();
  }

  /** The same; gives the positions of the documents whose ids were there. */
  Future<List<Integer>> insertAbsentFinding(String collection, List<JsonObject> documents) {
    List<BulkOperation> inserts = documents.stream().map(BulkOperation::createInsert).toList();
    return gate.run(
            "a write of " + documents.size() + " documents to " + collection,
            () ->
                client
                    .bulkWriteWithOptions(
                        collection, inserts, new BulkWriteOptions().setOrdered(false))
                    .map(List.<Integer>of())
                    .recover(cause ->
                        MongoErrors.isOnlyDuplicates(cause)
                            ? Future.succeededFuture(duplicates(cause, documents.size()))
                            : Future.failedFuture(cause)))
        // A duplicate may stem from a write that never reached a majority, and mongos omits the
        // write concern error of a batch in which every insert was a duplicate.
        .compose(there ->
            awaitMajority(collection, ids(there.stream().map(documents::get).toList())).map(there));
  }

  /** Waits until each of some documents that a read has seen is majority-committed, or gone. */
  private Future<Void> awaitMajority(String collection, List<String> ids) {
    return majority == null || ids.isEmpty()
        ? Future.succeededFuture()
        : present(collection, ids).mapEmpty();
  }

  private static List<Integer> duplicates(Throwable cause, int documents) {
    return cause instanceof MongoBulkWriteException bulk
        ? bulk.getWriteErrors().stream().map(BulkWriteError::getIndex).toList()
        : IntStream.range(0, documents).boxed().toList();
  }

  /** Writes a document in place of one with its id, or anew. */
  public Future<Void> replace(String collection, JsonObject document) {
    return gate.run("a write to " + collection, () -> client.save(collection, document).mapEmpty());
  }

  public Future<@Nullable JsonObject> find(String collection, String id) {
    return gate.run(
        "a read of " + collection,
        () -> client.findOne(collection, new JsonObject().put(ID, id), null));
  }

  /** Whole documents, in no order. */
  Future<List<JsonObject>> find(String collection, Collection<String> ids) {
    return gate.run(
        "a read of " + ids.size() + " documents of " + collection,
        () -> client.find(collection, in(ids)));
  }

  /** Those of the ids that are there. What this reports is durable. */
  Future<List<String>> present(String collection, Collection<String> ids) {
    return gate.run(
        "a look-up of " + ids.size() + " ids in " + collection,
        () ->
            majority != null
                ? majority.present(collection, ids)
                : client
                    .findWithOptions(
                        collection, in(ids), new FindOptions().setFields(ONLY_ID.copy()))
                    .map(MongoCommands::ids));
  }

  /** Ids in ascending or descending order, between two bounds, both excluded. */
  public Future<List<String>> ids(
      String collection, String above, @Nullable String below, boolean descending, int limit) {
    JsonObject range = new JsonObject().put("$gt", above);
    if (below != null) {
      range.put("$lt", below);
    }
    FindOptions options =
        new FindOptions()
            .setFields(ONLY_ID.copy())
            .setSort(new JsonObject().put(ID, descending ? -1 : 1))
            .setBatchSize(limit)
            .setLimit(limit);
    return gate.run(
        "a listing of " + collection,
        () ->
            client
                .findWithOptions(collection, new JsonObject().put(ID, range), options)
                .map(MongoCommands::ids));
  }

  public Future<Void> delete(String collection, Collection<String> ids) {
    return gate.run(
        "a removal of " + ids.size() + " documents of " + collection,
        () -> client.removeDocuments(collection, in(ids)).mapEmpty());
  }

  /** The different values of a field among documents; of those without it null. */
  Future<Set<Object>> values(String collection, Collection<String> ids, String field) {
    return project(collection, ids, new JsonObject().put(field, 1), one -> one.getValue(field))
        .map(values -> new HashSet<>(values));
  }

  /** The lengths of a binary field among documents, computed by a MongoDB server. */
  public Future<List<Integer>> lengths(String collection, Collection<String> ids, String field) {
    JsonObject length = new JsonObject().put("$binarySize", "$" + field);
    return project(
        collection,
        ids,
        new JsonObject().put("n", length),
        one -> one.getValue("n") instanceof Integer n ? n : 0);
  }

  private <T> Future<List<T>> project(
      String collection, Collection<String> ids, JsonObject fields, Function<JsonObject, T> value) {
    return gate.run(
        "a check of " + ids.size() + " documents of " + collection,
        () ->
            client
                .findWithOptions(collection, in(ids), new FindOptions().setFields(fields))
                .map(found -> found.stream().map(value).toList()));
  }

  /** Removes those of the ids whose field has one of some values. */
  Future<Void> delete(
      String collection, Collection<String> ids, String field, Collection<Object> values) {
    JsonObject which =
        in(ids).put(field, new JsonObject().put("$in", new JsonArray(new ArrayList<>(values))));
    return values.isEmpty()
        ? Future.succeededFuture()
        : gate.run(
            "a removal of " + ids.size() + " documents of " + collection,
            () -> client.removeDocuments(collection, which).mapEmpty());
  }

  /** Documents of a collection. */
  Future<Long> count(String collection) {
    return gate.run("a count of " + collection, () -> client.count(collection, new JsonObject()));
  }

  /** Documents of a collection as the database keeps count, without looking at them. */
  Future<Long> size(String collection) {
    return gate.run(
        "the size of " + collection,
        () ->
            client
                .runCommand("count", new JsonObject().put("count", collection))
                .map(answer -> answer.getNumber("n").longValue()));
  }

  /** What the database takes on its server's disk, and what that has left. */
  public Future<DatabaseSpace> space() {
    return gate.run(
        "the size of the database",
        () ->
            client
                .runCommand("dbStats", new JsonObject().put("dbStats", 1))
                .map(DatabaseSpace::of));
  }

  static JsonObject in(Collection<String> ids) {
    return new JsonObject().put(ID, new JsonObject().put("$in", new JsonArray(List.copyOf(ids))));
  }

  private static List<String> ids(List<JsonObject> documents) {
    return documents.stream().map(document -> document.getString(ID)).toList();
  }
}
