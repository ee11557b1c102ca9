package org.mesohub.cli.client;

import io.vertx.grpc.common.ServiceMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.AnswerMessage;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.observation.Column;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryHeader;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * Reads a query result: its header, then batches. The event loop receives messages and parses their
 * numbers; rows are decoded on the thread that requests them.
 */
public final class QueryResultReader implements AutoCloseable {
  private final ResponseReader<AnswerMessage> messages;
  private final QueryHeader header;
  private final List<Column> columns;
  private boolean mustBeOutside;
  private QueryEnd end = QueryEnd.getDefaultInstance();

  private QueryResultReader(ResponseReader<AnswerMessage> messages) {
    this.messages = messages;
    AnswerMessage first = messages.next();
    QueryHeader given = first == null ? null : first.header();
    if (given == null) {
      throw CallException.lost("the response has no header; is this a Mesohub node?");
    }
    this.header = given;
    this.columns = BatchCodec.columns(given.getColumnsList());
  }

  /** If the node ignores the request's field {@code outside}, the result fails at its end. */
  public static QueryResultReader query(NodeClient client, QueryRequest request) {
    QueryResultReader result = open(client, ObservationServiceGrpcClient.Query, request);
    result.mustBeOutside = request.getOutside();
    return result;
  }

  /** Asks, and waits for the header. */
  public static <Q> QueryResultReader open(
      NodeClient client, ServiceMethod<QueryResponse, Q> method, Q request) {
    ResponseReader<AnswerMessage> messages =
        ResponseReader.open(client, AnswerMessage.of(method), request);
    try {
      return new QueryResultReader(messages);
    } catch (RuntimeException e) {
      messages.close();
      throw unreadable(e);
    }
  }

  public QueryHeader header() {
    return header;
  }

  public List<Column> columns() {
    return columns;
  }

  /** What came of other clusters that were asked; complete at the end. */
  public List<PeerOutcome> peers() {
    return end.getPeersList();
  }

  /** What the answer says of itself; complete at the end. */
  public QueryEnd end() {
    return end;
  }

  /** As {@link ResponseReader#serverTiming}. */
  public @Nullable String serverTiming() {
    return messages.serverTiming();
  }

  /** Whether more rows or the end come within some time; blocks until then. */
  public boolean goesOnWithin(long nanos) {
    return messages.comesWithin(nanos);
  }

  /** The next rows, null at the end; blocks. */
  public @Nullable AnswerBatch next() {
    AnswerMessage next = messages.next();
    while (next != null && !next.isBatch()) { // what the rows come from, then the end
      QueryEnd told = next.end();
      if (told != null) {
        end = told;
      }
      next = messages.next();
    }
    if (next == null && mustBeOutside) {
      StationCalls.requireOutside(messages.isOutside());
    }
    try {
      return next == null ? null : next.batch(columns);
    } catch (ApiException e) {
      throw unreadable(e);
    }
  }

  private static RuntimeException unreadable(RuntimeException e) {
    return e instanceof ApiException
        ? CallException.lost("the response cannot be read (" + e.getMessage() + ")")
        : e;
  }

  /** Stops the node from going on; without effect at the end. */
  @Override
  public void close() {
    messages.close();
  }
}
