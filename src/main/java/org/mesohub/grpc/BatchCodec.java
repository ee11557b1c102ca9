package org.mesohub.grpc;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.InvalidProtocolBufferException;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.grpc.wire.BatchDecoder;
import org.mesohub.grpc.wire.BatchEncoder;
import org.mesohub.grpc.wire.ColumnCodec;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.grpc.wire.SourceRunsCodec;
import org.mesohub.grpc.wire.WireBatch;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Source;
import org.mesohub.proto.v1.SourceRuns;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Origin;

/**
 * Converts batches to and from {@code mesohub.v1.ColumnBatch}. The cost grows with the number of
 * cells: keep it off event loops. Decoding validates the entire batch, and fails as INVALID with
 * the field's name.
 */
public final class BatchCodec {

  /** Most rows of a batch on the wire. */
  public static final int ROWS_MAX = WireBatch.ROWS_MAX;

  /** Largest message that a node accepts from another. */
  public static final int MESSAGE_BYTES_MAX = Messages.MESSAGE_BYTES_MAX;

  private BatchCodec() {}

  /** A serialized {@link QueryResponse} that holds a batch which was read with some quality. */
  public static Buffer queryResponse(AnswerBatch batch, Quality quality) {
    // Unused origins may name the files of networks that the client may not read.
    return BatchEncoder.message(
        QueryResponse.BATCH_FIELD_NUMBER, batch.compact(), null, quality == Quality.REMOVE);
  }

  /**
   * Serializes a batch for another cluster, split into as many {@link QueryResponse} messages as
   * the size limits require.
   */
  @Internal
  public static List<Buffer> queryResponses(AnswerBatch batch) {
    Buffer message =
        BatchEncoder.message(
            QueryResponse.BATCH_FIELD_NUMBER, batch.compact(), batch.sources(), false);
    int count = batch.rows().rows();
    if (!needsSplit(message.length(), batch.rows())) {
      return List.of(message);
    }
    var messages = new ArrayList<>(queryResponses(batch.first(count / 2)));
    messages.addAll(queryResponses(batch.after(count / 2)));
    return messages;
  }

  private static boolean needsSplit(int bytes, ObservationBatch rows) {
    return rows.rows() > 1
        && (bytes > MESSAGE_BYTES_MAX
            || (long) rows.rows() * rows.columns().size() > BatchDecoder.CELLS_MAX);
  }

  /** A serialized {@link PutRequest} that holds the rows, for clients. */
  public static byte[] putRequest(ObservationBatch rows) {
    return BatchEncoder.message(
            PutRequest.BATCH_FIELD_NUMBER,
            new AnswerBatch(rows, null, List.of(), null),
            null,
            false)
        .getBytes();
  }

  /** Encodes a client's rows, split into as many messages as the size limits require. */
  public static List<PutRequest> putRequests(ObservationBatch rows) {
    byte[] message = putRequest(rows);
    int count = rows.rows();
    if (needsSplit(message.length, rows)) {
      var messages = new ArrayList<>(putRequests(Batches.slice(rows, 0, count / 2)));
      messages.addAll(putRequests(Batches.slice(rows, count / 2, count)));
      return messages;
    }
    try {
      return List.of(PutRequest.parseFrom(message));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a message that was just written cannot be read", e);
    }
  }

  /** Serializes a batch as a {@code ColumnBatch}. */
  public static byte[] encode(AnswerBatch batch) {
    return BatchEncoder.batch(batch);
  }

  /** Decodes and validates the columns of a header, in order. */
  public static List<Column> columns(List<org.mesohub.proto.v1.Column> columns) {
    return ColumnCodec.read(columns);
  }

  /** Column identities for the header of a put, without display names. */
  public static List<org.mesohub.proto.v1.Column> columnsOf(List<Column> columns) {
    return columns.stream().map(ColumnCodec::identity).toList();
  }

  /** Decodes and validates the rows of a put. */
  @Internal
  public static ObservationBatch rows(WireBatch batch, List<Column> columns) {
    checkPut(batch);
    return BatchDecoder.rows(batch, columns);
  }

  /** Rejects the fields that a put may not have. */
  @Internal
  public static void checkPut(WireBatch batch) {
    if (batch.flags.length() > 0 || batch.commit.size() > 0 || batch.source.size() > 0) {
      throw invalid("batch: flags, commit and source are response fields; omit them from a put");
    }
  }

  /** Decodes and validates a result batch, with its flags and origins. */
  static AnswerBatch decodeResult(WireBatch batch, List<Column> columns) {
    ObservationBatch rows = BatchDecoder.rows(batch, columns);
    byte[] flags = null;
    if (batch.flags.length() > 0) {
      BatchDecoder.length("batch.flags", batch.flags.length(), rows.rows());
      flags = batch.flags.copy();
    }
    int[] origin = origin(batch, rows.rows());
    var origins = new ArrayList<Origin>();
    long[] commits = new long[batch.sources.size()];
    if (origin != null) {
      for (int i = 0; i < origin.length; i++) {
        commits[origin[i]] = batch.commit.values()[i];
      }
    }
    for (int i = 0; i < commits.length; i++) {
      origins.add(origin(batch.sources.get(i), commits[i]));
    }
    return new AnswerBatch(
        rows,
        flags,
        origins,
        origin,
        batch.rowSources == null
            ? null
            : SourceRunsCodec.read(
                Messages.parse(SourceRuns.parser(), batch.rowSources), rows.rows()));
  }

  private static int @Nullable [] origin(WireBatch batch, int rows) {
    if (batch.source.size() == 0 && batch.commit.size() == 0) {
      return null;
    }
    BatchDecoder.length("batch.source", batch.source.size(), rows);
    BatchDecoder.length("batch.commit", batch.commit.size(), rows);
    int[] origin = new int[rows];
    for (int i = 0; i < rows; i++) {
      origin[i] = batch.source.intAt(i);
      if (origin[i] < 0 || origin[i] >= batch.sources.size()) {
        throw invalid("batch.source[" + i + "]: no such entry in batch.sources");
      }
    }
    return origin;
  }

  private static Origin origin(Source source, long commit) {
    return new Origin(
        commit,
        source.getCluster(),
        source.getCommit(),
        source.getCommitTimeUs(),
        source.getSource(),
        source.getLicence());
  }
}
