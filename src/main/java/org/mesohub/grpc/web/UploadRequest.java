package org.mesohub.grpc.web;

import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.access.TrustedProxies;

/**
 * Presents an upload as a native gRPC put to the local service or the leader. Pausing it pauses the
 * client, and it ends only when the whole body has arrived.
 */
final class UploadRequest extends TranscodedRequest {
  private static final String PUT = "/mesohub.v1.ObservationService/Put";

  private final UploadBody body;
  private Handler<Buffer> messages = ignored -> {};

  UploadRequest(
      HttpServerRequest request,
      @Nullable String token,
      UploadBody body,
      HttpServerResponse response) {
    super(request, headers(token), response);
    request
        .headers()
        .getAll(TrustedProxies.HEADER)
        .forEach(hops -> headers().add(TrustedProxies.HEADER, hops));
    this.body = body;
  }

  private static MultiMap headers(@Nullable String token) {
    MultiMap headers = MultiMap.caseInsensitiveMultiMap();
    return token == null ? headers : headers.set("authorization", "Bearer " + token);
  }

  @Override
  public HttpServerRequest handler(@Nullable Handler<Buffer> handler) {
    messages = handler == null ? ignored -> {} : handler;
    super.handler(bytes -> body.add(bytes, messages));
    return this;
  }

  @Override
  public HttpServerRequest endHandler(@Nullable Handler<Void> handler) {
    super.endHandler(
        handler == null
            ? null
            : end -> {
              body.flush(messages);
              handler.handle(null);
            });
    return this;
  }

  @Override
  public HttpMethod method() {
    return HttpMethod.POST;
  }

  @Override
  public String path() {
    return PUT;
  }

  @Override
  public String uri() {
    return PUT;
  }
}
