package org.mesohub.api.access;

import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Reach;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.Origin;
import org.mesohub.support.hash.PartialFingerprint;
import org.mesohub.support.hash.Sha256;

/**
 * Identifies the row versions that a caller sees in a day. Unlike the catalogue's version and
 * fingerprint, it does not change with the rows of other networks.
 *
 * @param version the newest commit among them, which a deletion may lower
 */
record DayContent(long version, String fingerprint) {
  /**
   * Reads the keys and origins of the versions in this cluster.
   *
   * @param commit 0 for the latest
   */
  static Future<DayContent> read(NodeApi node, Selection day, long commit) {
    Query versions =
        Query.builder(day).variables(Query.KEYS_ONLY).history(true).asOfCommit(commit).build();
    var hasher = new Hasher();

    NodeApi local = node.reaching(Reach.LOCAL);
    return local
        .query(versions)
        .compose(result -> ResultDrain.into(result, hasher::add))
        .compose(done -> rules(local, hasher.network))
        .compose(owners ->
            local
                .edits()
                .digest(day.range(), commit, true, hasher.networks::contains)
                .map(owners::concat))
        .map(hasher::finish);
  }

  /** The name of an empty result covers the cluster and the owners that rank versions. */
  private static Future<String> rules(NodeApi node, Set<String> network) {
    var nothing = new Selection(new TimeRange(0, 0), List.of(), network, null, List.of());
    return node.prepare(Query.of(nothing), false)
        .map(read -> {
          PreparedRead.AnswerName name = read.name();
          read.close();
          return name == null ? "" : name.text();
        });
  }

  /** The result does not depend on where batches end. */
  private static final class Hasher {
    private final MessageDigest digest = Sha256.newDigest();
    private final ByteBuffer numbers = ByteBuffer.allocate(3 * Long.BYTES);
    private @Nullable StationKey station;
    private Set<String> network = Set.of();
    private final Set<String> networks = new HashSet<>();
    private long version;

    void add(AnswerBatch batch) {
      ObservationBatch rows = batch.rows();
      for (int row = 0; row < rows.rows(); row++) {
        StationKey key = rows.stationAt(row);
        if (!key.equals(station)) {
          station = key;
          network = Set.of(key.network());
          networks.add(key.network());
          digest.update(
              (key.network() + "\n" + key.station() + "\n").getBytes(StandardCharsets.UTF_8));
        }
        Origin origin = batch.origins().get(Objects.requireNonNull(batch.origin())[row]);
        version = Math.max(version, origin.commit());
        numbers.clear();
        numbers
            .putLong(rows.timeMicros()[row])
            .putLong(origin.commit())
            .putLong(origin.originTimeMicros());
        digest.update(numbers.array());
      }
    }

    DayContent finish(String rules) {
      byte[] hash = digest.digest(rules.getBytes(StandardCharsets.UTF_8));
      return new DayContent(version, PartialFingerprint.of(hash));
    }
  }
}
