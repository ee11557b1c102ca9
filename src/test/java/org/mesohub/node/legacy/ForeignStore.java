package org.mesohub.node.legacy;

import com.google.protobuf.ByteString;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.DatFragment;
import org.mesohub.proto.contract.QueryParams;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;
import org.mesohub.support.rpc.ServiceTable;

/**
 * A cluster of other make that stores lines of text as they come, twice if they come twice, and
 * gives them back by their times. What it does with a put is up to the test.
 */
final class ForeignStore implements AutoCloseable {
  /** What it does with the messages of a put, and what it says. */
  interface Taking {
    /** Null: it breaks off. */
    Response take(List<String> messages);
  }

  private static final int COLUMNS = 16;

  /** How a record of a raw file begins. */
  static final String RECORD = " *\\S+ +(\\d{4})(\\d\\d)(\\d\\d)/(\\d\\d)(\\d\\d)";

  final List<String> lines = new CopyOnWriteArrayList<>();
  final AtomicInteger puts = new AtomicInteger();
  volatile Taking taking = this::all;

  private final Vertx vertx;
  private final int port;
  private final GrpcServer service;
  private HttpServer server;

  ForeignStore(Vertx vertx, int port) throws Exception {
    this.vertx = vertx;
    this.port = port;
    this.service = GrpcServer.server(vertx);
    service.callHandler(
        ServiceTable.served(
            CommunicationServiceGrpcClient.getHandler, Request.getDefaultInstance()),
        this::get);
    service.callHandler(
        ServiceTable.served(
            CommunicationServiceGrpcClient.putHandler, Request.getDefaultInstance()),
        this::put);
    start();
  }

  void start() throws Exception {
    server = vertx.createHttpServer().requestHandler(service);
    server.listen(port, "127.0.0.1").await(60, TimeUnit.SECONDS);
  }

  static Response says(StatusCode code, String words) {
    return Response.newBuilder().setCode(code).setMsg(words).build();
  }

  /** Stores every row. */
  Response all(List<String> messages) {
    messages.forEach(message -> message.lines().filter(ForeignStore::isRow).forEach(lines::add));
    return says(StatusCode.Unknown, "");
  }

  private void put(GrpcServerRequest<Request, Response> call) {
    var messages = new ArrayList<String>();
    call.handler(
        request -> messages.add(request.getPutRequest().getDatFragment().getData().toStringUtf8()));
    call.endHandler(end -> {
      puts.incrementAndGet();
      Response answer = taking.take(messages);
      if (answer == null) {
        call.response().status(GrpcStatus.UNAVAILABLE).end();
      } else {
        call.response().end(answer);
      }
    });
  }

  private void get(GrpcServerRequest<Request, Response> call) {
    call.handler(request -> {
      QueryParams params = request.getGetRequest().getQueryParams();
      for (String line : lines) {
        String time = time(line);
        if (time.compareTo(params.getFromUtc()) >= 0 && time.compareTo(params.getToUtc()) < 0) {
          call.response()
              .write(
                  Response.newBuilder()
                      .setDatFragment(
                          DatFragment.newBuilder().setData(ByteString.copyFromUtf8(line)))
                      .build());
        }
      }
      call.response().end();
    });
  }

  /** Headings and pieces are none. */
  private static boolean isRow(String line) {
    return line.split(",", -1).length == COLUMNS || line.matches(RECORD + ".*");
  }

  /** Of a row of CSV or a record of a raw file. */
  private static String time(String line) {
    return line.indexOf(',') >= 0
        ? line.split(",")[1]
        : line.replaceAll(RECORD + ".*", "$1-$2-$3 $4:$5:00");
  }

  @Override
  public void close() throws Exception {
    server.close().await(60, TimeUnit.SECONDS);
  }
}
