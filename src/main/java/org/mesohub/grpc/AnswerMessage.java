package org.mesohub.grpc;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.common.CodecException;
import io.vertx.grpc.common.GrpcMessage;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.WireFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Packed;
import org.mesohub.grpc.wire.MessageBytes;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.grpc.wire.WireBatch;
import org.mesohub.observation.Column;
import org.mesohub.proto.v1.PeerOutcomes;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryHeader;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * One {@code mesohub.v1.QueryResponse}, parsed for clients. Numbers are read into arrays on
 * arrival, without a generated message; they are validated on whichever thread requests the rows.
 */
public final class AnswerMessage {
  /** Most columns that are parsed, more than any result has; further ones are only counted. */
  private static final int COLUMNS_MAX = 1 << 14;

  private static final int PACKED_BYTES_MIN = 1_024;

  private final @Nullable WireBatch batch;

  /** A batch whose parsing is deferred until its rows are requested. */
  private final @Nullable MessageBytes unparsed;

  private final QueryResponse other;

  private AnswerMessage(
      @Nullable WireBatch batch, @Nullable MessageBytes unparsed, QueryResponse other) {
    this.batch = batch;
    this.unparsed = unparsed;
    this.other = other;
  }

  /**
   * Adapts a client method to decode its responses with this class.
   *
   * @param <Q> the request type
   */
  public static <Q> ServiceMethod<AnswerMessage, Q> of(ServiceMethod<QueryResponse, Q> method) {
    return ServiceMethod.client(
        method.serviceName(), method.methodName(), method.encoder(), new Decoder());
  }

  /**
   * Parses a message.
   *
   * @param message the serialized message, which must not change afterwards
   * @throws ApiException INVALID if it is malformed
   */
  public static AnswerMessage read(byte[] message) {
    return read(MessageBytes.of(message));
  }

  /**
   * Parses lazily, for a message that is likely to be forwarded: a batch is parsed when its rows
   * are requested, and its columns are decoded on access.
   *
   * @throws ApiException INVALID if the message is malformed
   */
  public static AnswerMessage passing(Buffer message) {
    MessageBytes bytes = MessageBytes.of(message);
    MessageBytes only = bytes.onlyField(QueryResponse.BATCH_FIELD_NUMBER);
    return only == null
        ? read(bytes)
        : new AnswerMessage(null, only, QueryResponse.getDefaultInstance());
  }

  /** A serialized message as {@code QueryResponse.packed}, unless that saves little. */
  public static Buffer packed(Buffer message) {
    if (message.length() < PACKED_BYTES_MIN) {
      return message;
    }
    byte[] frame = Packed.pack(message.getBytes());
    return frame.length > message.length() - message.length() / 8
        ? message
        : Buffer.buffer(
            QueryResponse.newBuilder()
                .setPacked(UnsafeByteOperations.unsafeWrap(frame))
                .build()
                .toByteArray());
  }

  /**
   * Undoes {@link #packed}. Throws INVALID if the content is malformed, or too long for a message.
   */
  public static Buffer unpacked(Buffer message) {
    MessageBytes frame = MessageBytes.of(message).onlyField(QueryResponse.PACKED_FIELD_NUMBER);
    return frame == null
        ? message
        : Buffer.buffer(Packed.unpack(frame.copy(), BatchCodec.MESSAGE_BYTES_MAX));
  }

  private static AnswerMessage read(MessageBytes message) {
    MessageBytes only = message.onlyField(QueryResponse.BATCH_FIELD_NUMBER);
    if (only != null) {
      return of(only);
    }
    QueryResponse parsed = Messages.parse(QueryResponse.parser(), message);
    return parsed.hasBatch()
        ? of(MessageBytes.of(parsed.getBatch().toByteArray()))
        : new AnswerMessage(null, null, parsed);
  }

  private static AnswerMessage of(MessageBytes batch) {
    return new AnswerMessage(
        WireBatch.of(batch, COLUMNS_MAX), null, QueryResponse.getDefaultInstance());
  }

  /** Returns the header; null for other messages. */
  public @Nullable QueryHeader header() {
    return other.hasHeader() ? other.getHeader() : null;
  }

  /** Returns the end marker; null for other messages. */
  public @Nullable QueryEnd end() {
    return other.hasEnd() ? other.getEnd() : null;
  }

  /** Returns the interim outcomes of the clusters behind a hub; null for other messages. */
  public @Nullable PeerOutcomes progress() {
    return other.hasProgress() ? other.getProgress() : null;
  }

  public boolean isBatch() {
    return batch != null || unparsed != null;
  }

  /** Whether it is a parsed batch from which failed values were removed. */
  public boolean isReviewed() {
    return batch != null && batch.isReviewed;
  }

  /** Returns a batch's declared row count; 0 for other messages and for a lazily parsed batch. */
  public int rows() {
    return batch == null ? 0 : batch.rows;
  }

  /**
   * Decodes the rows of a batch.
   *
   * @param columns the columns of the response header
   * @throws ApiException INVALID, naming the field, if validation fails
   */
  public AnswerBatch batch(List<Column> columns) {
    MessageBytes deferred = unparsed;
    WireBatch rows = deferred == null ? batch : WireBatch.withoutColumns(deferred, COLUMNS_MAX);
    if (rows == null) {
      throw invalid("the message holds no batch");
    }
    return BatchCodec.decodeResult(rows, columns);
  }

  private static final class Decoder implements GrpcMessageDecoder<AnswerMessage> {
    @Override
    public AnswerMessage decode(GrpcMessage message) {
      try {
        return read(MessageBytes.of(message.payload()));
      } catch (ApiException e) {
        throw new CodecException(e);
      }
    }

    @Override
    public boolean accepts(WireFormat format) {
      return format == WireFormat.PROTOBUF;
    }
  }
}
