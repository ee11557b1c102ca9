package org.mesohub.node;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.common.ServiceMethod;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.mesohub.api.Right;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.v1.Cells;
import org.mesohub.proto.v1.ColumnBatch;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutToken;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Station;

/**
 * The client of a {@link TrainingRun}, which puts a few rows to a loopback port and queries them.
 */
public final class TrainingClient {
  /** Other local users can reach the nodes' ports, and must not use them to write files. */
  static final NodeConfig.Token TOKEN =
      new NodeConfig.Token("training", UUID.randomUUID().toString(), Set.of(Right.READ, Right.PUT));

  /** Puts of the same row: the later ones correct it, and find it in more than one run. */
  private static final int PUTS = 5;

  private static final List<Column> COLUMNS = VariableDictionary.mesowest().subList(0, 3);

  private final GrpcClient client;
  private final SocketAddress node;

  private TrainingClient(GrpcClient client, int port) {
    this.client = client;
    this.node = SocketAddress.inetSocketAddress(port, "127.0.0.1");
  }

  /**
   * Puts a few rows to the node on a loopback port, and queries them.
   *
   * @param clientId client of the idempotency keys: a second run with the same one stores nothing
   */
  public static Future<?> putAndQuery(GrpcClient client, int port, String clientId) {
    var training = new TrainingClient(client, port);
    Future<?> chain = Future.succeededFuture();
    for (int put = 1; put <= PUTS; put++) {
      List<PutRequest> rows = put(clientId, put);
      chain = chain.compose(before -> training.putAndRead(rows));
    }
    return chain;
  }

  private Future<?> putAndRead(List<PutRequest> rows) {
    return call(ObservationServiceGrpcClient.Put, rows)
        .compose(stored ->
            call(ObservationServiceGrpcClient.Query, List.of(QueryRequest.getDefaultInstance())))
        .compose(read ->
            call(ObservationServiceGrpcClient.Latest, List.of(LatestRequest.getDefaultInstance())));
  }

  private <Q, R> Future<Void> call(ServiceMethod<R, Q> method, List<Q> messages) {
    return client
        .request(node, method)
        .compose(request -> {
          request.headers().set("authorization", "Bearer " + TOKEN.secret());
          messages.forEach(request::write);
          request.end();
          return request.response();
        })
        .compose(response -> {
          response.handler(message -> {});
          return response.end();
        });
  }

  /** A put of one row, in a network named after the client. */
  private static List<PutRequest> put(String clientId, int number) {
    var header =
        PutHeader.newBuilder()
            .setToken(PutToken.newBuilder().setClient(clientId).setSequence(number))
            .addAllColumns(BatchCodec.columnsOf(COLUMNS));
    var rows =
        ColumnBatch.newBuilder()
            .setRows(1)
            .addStations(Station.newBuilder().setNetwork(clientId).setId("A0"))
            .addStation(0)
            .addTimeDeltaUs(0);
    var cells = Cells.newBuilder().setState(ByteString.copyFrom(new byte[1])).addUnscaled(number);
    COLUMNS.forEach(column -> rows.addColumns(cells));
    return List.of(
        PutRequest.newBuilder().setHeader(header).build(),
        PutRequest.newBuilder().setBatch(rows).build());
  }
}
