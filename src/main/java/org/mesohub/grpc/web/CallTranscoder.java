package org.mesohub.grpc.web;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.server.Service;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.mesohub.api.ApiException;
import org.mesohub.api.Right;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.grpc.PortGuard;
import org.mesohub.grpc.call.LeaderMethod;
import org.mesohub.grpc.call.PeekedRequest;
import org.mesohub.grpc.call.PeerFailures;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.grpc.call.RawStatus;
import org.mesohub.http.Completeness;
import org.mesohub.http.PartialPolicy;
import org.mesohub.http.Responses;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * Transcodes gRPC-Web and JSON calls to native gRPC calls, so that authorization, limits and
 * proxying to the leader are the same for all.
 *
 * <p>Vert.x's own transcoding is not used, because it needs annotations in the protos and responds
 * to unknown paths with 500.
 */
public final class CallTranscoder {
  private static final String JSON = "application/json";

  private final Map<String, MethodDescriptor> methods = new HashMap<>();
  private final PortGuard guard;
  private final Handler<HttpServerRequest> grpc;

  /** One thread for each core: more would only take the CPU from the event loops. */
  private final WorkerExecutor jsonWorkers;

  /**
   * @param grpc serves native calls
   */
  public CallTranscoder(
      Vertx vertx, List<Service> services, PortGuard guard, Handler<HttpServerRequest> grpc) {
    this.jsonWorkers =
        vertx.createSharedWorkerExecutor(
            "mesohub-json", Runtime.getRuntime().availableProcessors());
    this.guard = guard;
    this.grpc = grpc;
    for (Service service : services) {
      for (MethodDescriptor method : service.descriptor().getMethods()) {
        methods.put("/" + service.descriptor().getFullName() + "/" + method.getName(), method);
      }
    }
  }

  /** Whether a request that is not native gRPC is an RPC, or the CORS preflight of a read. */
  public boolean handles(HttpServerRequest request) {
    return methods.containsKey(request.path())
        && (!request.method().equals(HttpMethod.OPTIONS) || isRead(request.path()));
  }

  /** Whether a method is read-only, so that cross-origin pages may call it. */
  private static boolean isRead(String path) {
    LeaderMethod call = LeaderMethod.at(path);
    return call != null && call.right() == Right.READ && !call.changes();
  }

  public void handle(HttpServerRequest request) {
    String type = UploadTranscoder.mediaType(request);
    HttpServerResponse response = request.response();
    if (request.method().equals(HttpMethod.OPTIONS)) {
      response
          .setStatusCode(204)
          .putHeader("access-control-allow-origin", "*")
          .putHeader("access-control-allow-methods", "POST")
          .putHeader(
              "access-control-allow-headers",
              "authorization, content-type, grpc-timeout, x-grpc-web, x-user-agent")
          .putHeader("access-control-max-age", "86400")
          .end();
    } else if (!request.method().equals(HttpMethod.POST)) {
      refuse(request, 405, "this path is an RPC: use POST");
    } else if (type.equals(GrpcWebResponse.TYPE) || type.equals(GrpcWebResponse.TYPE + "+proto")) {
      grpc.handle(new TranscodedRequest(request, new GrpcWebResponse(request, false)));
    } else if (type.equals(GrpcWebResponse.TEXT_TYPE)
        || type.equals(GrpcWebResponse.TEXT_TYPE + "+proto")) {
      transcodeBuffered(
          request,
          new GrpcWebResponse(request, true),
          "base64 is expected",
          GrpcWebResponse::decoded);
    } else if (type.equals(JSON)) {
      json(request);
    } else {
      refuse(
          request,
          415,
          "content-type '%s': expected %s, %s+proto or %s"
              .formatted(type, JSON, GrpcWebResponse.TYPE, GrpcWebResponse.TEXT_TYPE));
    }
  }

  private void json(HttpServerRequest request) {
    MethodDescriptor method = Objects.requireNonNull(methods.get(request.path()));
    if (method.isClientStreaming() && method.isServerStreaming()) {
      refuse(
          request, 501, method.getFullName() + " is a bidirectional stream, which requires gRPC");
      return;
    }
    boolean partial;
    try {
      partial = PartialPolicy.allows(request, guard.isPartialAllowed());
      Duration maxCopyAge = PartialPolicy.maxCopyAge(request);
      if (maxCopyAge != null) {
        request.headers().set(PartialPolicy.MAX_COPY_AGE, maxCopyAge.toSeconds() + "s");
      }
    } catch (InvalidQueryException | ApiException e) {
      refuse(request, 400, String.valueOf(e.getMessage()));
      return;
    }
    var completeness = new Completeness(partial, "?partial=allow", "\"scope\": \"SCOPE_LOCAL\"");
    request.headers().set(PeerFailures.FIRST, "true");
    SendBudget.Account account =
        guard.sendBudget().open(ProxyHeaders.host(request), request.path(), request.connection());
    guard.connections().onRequestEnd(request, account::close);
    var response = new JsonResponse(request, method, account, jsonWorkers, completeness);
    transcodeBuffered(
        request,
        response,
        "%s expects a %s".formatted(method.getFullName(), method.getInputType().getFullName()),
        body -> framed(method, body.toString(StandardCharsets.UTF_8)));
  }

  /** Converts a request body to length-prefixed gRPC messages. */
  private interface BodyDecoder {
    Buffer messages(Buffer body) throws InvalidProtocolBufferException;
  }

  /**
   * Buffers the entire request body and dispatches it as a native call.
   *
   * @param expected the error text for a malformed body
   */
  private void transcodeBuffered(
      HttpServerRequest request,
      TranscodedResponse transcoded,
      String expected,
      BodyDecoder decoder) {
    var peeked = new PeekedRequest(request, guard);
    try {
      peeked.peek(body -> {
        if (!request.isEnded()) {
          refuse(
              request,
              413,
              "a JSON or gRPC-Web request is limited to "
                  + PeekedRequest.BYTES_MAX
                  + " bytes: use gRPC");
          return;
        }
        try {
          peeked.replace(decoder.messages(body));
        } catch (InvalidProtocolBufferException | DecodeException | IllegalArgumentException e) {
          refuse(request, 400, expected + ": " + e.getMessage());
          return;
        }
        grpc.handle(new TranscodedRequest(peeked, transcoded));
        peeked.resume();
      });
    } catch (ApiException e) {
      refuse(request, 429, PortGuard.TOO_MANY);
    }
  }

  /** Converts JSON to a length-prefixed message; for a client-streaming method, one per line. */
  private static Buffer framed(MethodDescriptor method, String text)
      throws InvalidProtocolBufferException {
    Buffer framed = Buffer.buffer();
    for (String json : method.isClientStreaming() ? text.lines().toList() : List.of(text)) {
      if (json.isBlank() && method.isClientStreaming()) {
        continue;
      }
      var message = DynamicMessage.newBuilder(method.getInputType());
      if (!json.isBlank()) {
        new JsonObject(json); // rejects trailing text, which the protobuf parser ignores
        JsonFormat.parser().merge(json, message);
      }
      byte[] bytes = message.build().toByteArray();
      framed.appendByte((byte) 0).appendInt(bytes.length).appendBytes(bytes);
    }
    return framed;
  }

  private static void refuse(HttpServerRequest request, int status, String text) {
    request.response().setStatusCode(status).putHeader("content-type", JSON);
    Responses.end(request, JsonResponse.error(text));
    RawStatus.drain(request);
  }
}
