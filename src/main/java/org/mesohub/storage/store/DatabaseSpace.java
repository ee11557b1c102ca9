package org.mesohub.storage.store;

import io.vertx.core.json.JsonObject;
import org.mesohub.Internal;

/**
 * What a node's database takes of its server's disk.
 *
 * @param usedBytes documents and indexes of this database
 * @param disk of the server, with the room in the database's files that the next documents fill;
 *     unknown where the server does not tell
 */
public record DatabaseSpace(long usedBytes, DiskSpace disk) {
  /** Of a database whose files are measured with the data folder. */
  public static final DatabaseSpace NOTHING_ELSEWHERE = new DatabaseSpace(0, DiskSpace.UNKNOWN);

  /**
   * Reads an answer to {@code dbStats}. Files of WiredTiger do not shrink, and grow a minute later:
   * so the documents count, which are as long there, being compressed already. Through mongos the
   * disk is that of the fullest shard, since any put may need it.
   */
  @Internal
  public static DatabaseSpace of(JsonObject stats) {
    if (!(stats.getValue("raw") instanceof JsonObject shards)) {
      return ofServer(stats);
    }
    long used = 0;
    DiskSpace fullest = DiskSpace.UNKNOWN;
    for (String name : shards.fieldNames()) {
      DatabaseSpace shard = ofServer(shards.getJsonObject(name));
      used += shard.usedBytes;
      if (shard.disk.usableBytes() < fullest.usableBytes()) {
        fullest = shard.disk;
      }
    }
    return new DatabaseSpace(used, fullest);
  }

  private static DatabaseSpace ofServer(JsonObject stats) {
    long documents = bytes(stats, "dataSize");
    long unused = Math.max(0, bytes(stats, "storageSize") - documents);
    long disk = bytes(stats, "fsTotalSize");
    return new DatabaseSpace(
        documents + bytes(stats, "indexSize"),
        disk == 0
            ? DiskSpace.UNKNOWN
            : new DiskSpace(disk - bytes(stats, "fsUsedSize") + unused, disk));
  }

  private static long bytes(JsonObject stats, String field) {
    Number bytes = stats.getNumber(field);
    return bytes == null ? 0 : bytes.longValue();
  }
}
