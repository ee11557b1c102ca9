package org.mesohub.node.warmup;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.common.ServiceMethod;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StatsRequest;

/** Sends the requests of the read warm-up to a loopback port, and discards the responses. */
final class WarmupClient {
  /** One round in this many uses the result cache. */
  private static final int CACHED_ROUNDS = 3;

  private final HttpClient http;
  private final GrpcClient grpc;
  private final SocketAddress node;
  private final String token;
  private final BooleanSupplier alone;
  private final long timeoutMillis;

  /**
   * @param alone whether the cluster has no peers; otherwise requests are limited to its own rows
   */
  WarmupClient(Vertx vertx, int port, String token, BooleanSupplier alone, Duration timeout) {
    this.timeoutMillis = timeout.toMillis();
    this.http = vertx.createHttpClient();
    this.grpc =
        GrpcClient.client(
            vertx, new GrpcClientOptions().setMaxMessageSize(BatchCodec.MESSAGE_BYTES_MAX));
    this.node = SocketAddress.inetSocketAddress(port, "127.0.0.1");
    this.token = token;
    this.alone = alone;
  }

  Future<JsonObject> json(String url) {
    return get(url, 1, HttpClientResponse::body).map(Buffer::toJsonObject);
  }

  /** Fails unless the request succeeds or finds no rows. */
  Future<Void> send(WarmupRequests requests, String template, int round) {
    if (template.startsWith("/")) {
      return get(requests.fill(template, round), round, body -> body.handler(part -> {}).end());
    }
    var station = Selection.newBuilder().addStations(requests.station(round));
    var recent = station.clone().setFromUs(requests.wideStartMicros(round));
    Scope scope = alone.getAsBoolean() ? Scope.SCOPE_AUTO : Scope.SCOPE_LOCAL;
    return switch (template) {
      case "Latest" ->
          call(
              ObservationServiceGrpcClient.Latest,
              LatestRequest.newBuilder().setSelection(station).setScope(scope).build(),
              round);
      case "Query" ->
          call(
              ObservationServiceGrpcClient.Query,
              QueryRequest.newBuilder().setSelection(recent).setScope(scope).build(),
              round);
      case "Stats" ->
          call(
              ObservationServiceGrpcClient.Stats,
              StatsRequest.newBuilder()
                  .setSelection(recent)
                  .addVariables(requests.variable(round))
                  .setScope(scope)
                  .build(),
              round);
      default -> throw new IllegalArgumentException("no such warm-up call: " + template);
    };
  }

  private <T> Future<T> get(String url, int round, Function<HttpClientResponse, Future<T>> body) {
    String scope =
        alone.getAsBoolean() ? "" : url.startsWith("/erddap") ? "&.scope=local" : "&scope=local";
    return http.request(HttpMethod.GET, node.port(), node.host(), url + scope)
        .compose(request -> {
          addHeaders(request.headers(), round);
          return request
              .send()
              // The future reports a failure; without a handler, Vert.x logs it as an error.
              .map(response -> response.exceptionHandler(failure -> {}))
              .compose(response ->
                  response.statusCode() == 200 || response.statusCode() == 404
                      ? body.apply(response)
                      : Future.<T>failedFuture("HTTP status " + response.statusCode()))
              .timeout(timeoutMillis, TimeUnit.MILLISECONDS)
              .onFailure(failure -> request.reset());
        });
  }

  private <Q, R> Future<Void> call(ServiceMethod<R, Q> method, Q message, int round) {
    return grpc.request(node, method)
        .compose(request -> {
          addHeaders(request.headers(), round);
          return request
              .send(message)
              .compose(response -> response.handler(part -> {}).end())
              .timeout(timeoutMillis, TimeUnit.MILLISECONDS)
              .onFailure(failure -> request.cancel());
        });
  }

  private void addHeaders(MultiMap headers, int round) {
    headers.set("authorization", "Bearer " + token);
    if (round % CACHED_ROUNDS != 0) {
      headers.set("cache-control", "no-cache");
    }
  }

  Future<?> close() {
    return Future.join(http.close(), grpc.close());
  }
}
