package org.mesohub.grpc.proxy;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.grpc.common.GrpcStatus;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.format.ConsoleReport;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.PortGuard;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.RelayOptions;
import org.mesohub.grpc.StatusText;
import org.mesohub.grpc.Statuses;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.grpc.wire.ColumnCodec;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.segment.MeaningsCodec;

/**
 * Sends small puts that did not arrive as calls to the leader's internal port, for a principal whom
 * this node has authenticated. Confined to one event loop.
 */
public final class ProxiedPut {
  private static final String PATH = "/mesohub.v1.ObservationService/Put";

  private final LeaderProxyClient client;
  private final String nodeId;

  public ProxiedPut(Vertx vertx, RelayOptions options, PortGuard guard) {
    this.client = new LeaderProxyClient(vertx, options, guard);
    this.nodeId = options.nodeId();
  }

  /** Succeeds after the commit; fails as UNAVAILABLE if the member is lost or does not lead. */
  public Future<Void> put(
      Member leader, Principal principal, String address, String source, ConsoleReport report) {
    Buffer body = body(source, report);
    return client
        .open(leader, LeaderProxyClient.Window.NARROW, PATH)
        .compose(request -> send(request, principal, address, body))
        .recover(failure ->
            Future.failedFuture(
                failure instanceof ApiException
                    ? failure
                    : ApiException.unavailable(
                        "the leader " + leader.id() + " cannot be reached: try again")));
  }

  private static Buffer body(String source, ConsoleReport report) {
    ObservationBatch rows = report.row();
    List<Column> columns = rows.columns().stream().map(ColumnVector::column).toList();
    byte[] meanings = MeaningsCodec.encode(List.of(report.meanings().common()), columns);
    PutHeader.Builder header =
        PutHeader.newBuilder()
            .setSource(source)
            .setMeanings(ByteString.copyFrom(meanings))
            .setSensorsVersion(report.meanings().version());
    columns.forEach(column -> header.addColumns(ColumnCodec.identity(column)));
    Buffer body = Buffer.buffer();
    for (byte[] message :
        List.of(
            PutRequest.newBuilder().setHeader(header).build().toByteArray(),
            BatchCodec.putRequest(rows))) {
      body.appendByte((byte) 0).appendInt(message.length).appendBytes(message);
    }
    return body;
  }

  private Future<Void> send(
      HttpClientRequest request, Principal principal, String address, Buffer body) {
    request.headers().set("content-type", "application/grpc+proto").set("te", "trailers");
    ProxyHeaders.set(request.headers(), principal, nodeId, address);
    return request
        .idleTimeout(LeaderProxyClient.BUSY_LEADER_MS)
        .send(body)
        .compose(response -> response.end().compose(end -> outcome(response)));
  }

  private static Future<Void> outcome(HttpClientResponse response) {
    MultiMap metadata =
        response.headers().contains(RawStatus.STATUS) ? response.headers() : response.trailers();
    GrpcStatus status = RawStatus.parse(metadata.get(RawStatus.STATUS));
    if (status == GrpcStatus.OK) {
      return Future.succeededFuture();
    }
    Reason reason =
        Stream.of(Reason.values())
            .filter(known -> Statuses.grpc(known) == status)
            .findFirst()
            .orElse(Reason.UNAVAILABLE);
    return Future.failedFuture(
        new ApiException(reason, StatusText.decoded(metadata.get(RawStatus.MESSAGE))));
  }

  public Future<Void> close() {
    return client.close();
  }
}
