package org.mesohub.cli;

import static org.mesohub.support.rpc.ServiceTable.served;

import com.google.protobuf.ByteString;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.reflection.ReflectionService;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerOptions;
import io.vertx.grpc.server.GrpcServerRequest;
import io.vertx.grpc.server.GrpcServerResponse;
import io.vertx.grpc.server.Service;
import io.vertx.grpc.server.StatusException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.DeleteResponse;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.Observations;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.RejectsRequest;
import org.mesohub.proto.v1.RejectsResponse;
import org.mesohub.support.rpc.ServiceTable;

/** A node that answers what a test tells it to. */
public final class FakeNode implements AutoCloseable {

  /** With characters that travel encoded. */
  public static final String SAID = "said the fake node: 100 % + ü";

  public final List<PutHeader> headers = Collections.synchronizedList(new ArrayList<>());
  final List<String> authorizations = Collections.synchronizedList(new ArrayList<>());
  final List<QueryRequest> queries = Collections.synchronizedList(new ArrayList<>());
  final List<DeleteRequest> deletes = Collections.synchronizedList(new ArrayList<>());
  public final FakeObjects objects = new FakeObjects();
  volatile ByteString received = ByteString.EMPTY;

  /** Failures of the next puts, in order; then they succeed. Empty option: drop the connection. */
  public final Queue<java.util.Optional<GrpcStatus>> putFailures = new ConcurrentLinkedQueue<>();

  /** The words of these failures. */
  public volatile String said = SAID;

  /** Failures of the next deletions, dry runs left out. */
  public final Queue<GrpcStatus> deleteFailures = new ConcurrentLinkedQueue<>();

  public volatile RejectsResponse rejects = RejectsResponse.getDefaultInstance();
  public volatile PutResponse putAnswer = PutResponse.newBuilder().setStored(3).build();
  public volatile List<QueryResponse> answer = List.of();

  /** What the node waits for between the rows and the end of an answer. */
  volatile Future<?> answerEnd = Future.succeededFuture();

  volatile java.util.Optional<GrpcStatus> answerFailure = java.util.Optional.of(GrpcStatus.OK);

  private final Vertx vertx = Vertx.vertx();
  private final HttpServer http;

  public FakeNode() {
    this(false);
  }

  /**
   * @param listsServices whether it has reflection, by which it looks like a release before 0.5.0
   */
  FakeNode(boolean listsServices) {
    GrpcServer grpc =
        GrpcServer.server(vertx, new GrpcServerOptions().setMaxMessageSize(32L << 20));
    grpc.addService(new Calls().service());
    grpc.addService(objects.service());
    if (listsServices) {
      grpc.addService(ReflectionService.v1());
    }
    http =
        vertx
            .createHttpServer(new HttpServerOptions().setHost("127.0.0.1").setPort(0))
            .requestHandler(grpc)
            .listen()
            .toCompletionStage()
            .toCompletableFuture()
            .join();
  }

  public String address() {
    return "127.0.0.1:" + http.actualPort();
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  private final class Calls {
    Service service() {
      return new ServiceTable(Observations.getDescriptor().findServiceByName("ObservationService"))
          .bind(
              served(ObservationServiceGrpcClient.Put, PutRequest.getDefaultInstance()),
              call -> put(call, responding(call.response())))
          .bind(
              served(ObservationServiceGrpcClient.Rejects, RejectsRequest.getDefaultInstance()),
              call -> call.handler(request -> call.response().end(rejects)))
          .bind(
              served(ObservationServiceGrpcClient.Delete, DeleteRequest.getDefaultInstance()),
              call ->
                  call.handler(request -> delete(request).onComplete(responding(call.response()))))
          .bind(
              served(ObservationServiceGrpcClient.Query, QueryRequest.getDefaultInstance()),
              call -> call.handler(request -> query(request, call.response())));
    }

    private static <A> Completable<A> responding(GrpcServerResponse<?, A> response) {
      return (message, failure) -> {
        if (failure == null) {
          response.end(message);
        } else {
          response.fail(failure);
        }
      };
    }

    void put(ReadStream<PutRequest> in, Completable<PutResponse> out) {
      var request = (GrpcServerRequest<?, ?>) in;
      authorizations.add(String.valueOf(request.headers().get("authorization")));
      var bytes = new ArrayList<ByteString>();
      var ofReceipt = new AtomicBoolean();
      in.handler(part -> {
        if (part.hasHeader()) {
          ofReceipt.set(part.getHeader().getSource().equals("mesohub-receipt"));
          if (!ofReceipt.get()) {
            headers.add(part.getHeader());
          }
        } else {
          bytes.add(part.getData());
        }
      });
      in.exceptionHandler(e -> {});
      in.endHandler(end -> {
        if (ofReceipt.get()) {
          out.succeed(PutResponse.newBuilder().setReplayed(true).build());
          return;
        }
        received = ByteString.copyFrom(bytes);
        java.util.Optional<GrpcStatus> failure = putFailures.poll();
        if (failure == null) {
          out.succeed(putAnswer);
        } else if (failure.isEmpty()) {
          request.connection().close();
        } else {
          out.fail(new StatusException(failure.get(), said));
        }
      });
    }

    Future<DeleteResponse> delete(DeleteRequest request) {
      deletes.add(request);
      GrpcStatus failure = request.getDryRun() ? null : deleteFailures.poll();
      if (failure != null) {
        return Future.failedFuture(new StatusException(failure, said));
      }
      return Future.succeededFuture(
          DeleteResponse.newBuilder().setDeleted(7).setCommit(request.getDryRun() ? 0 : 9).build());
    }

    void query(QueryRequest request, WriteStream<QueryResponse> out) {
      queries.add(request);
      var response = (GrpcServerResponse<?, ?>) out;
      answer.forEach(out::write);
      if (answerFailure.isEmpty()) {
        vertx.setTimer(50, t -> http.close());
      } else if (answerFailure.get() == GrpcStatus.OK) {
        answerEnd.onSuccess(then -> out.end());
      } else {
        response.fail(new StatusException(answerFailure.get(), SAID));
      }
    }
  }
}
