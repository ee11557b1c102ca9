package org.mesohub.grpc.call;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.vertx.grpc.common.GrpcStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Refusal;
import org.mesohub.api.Right;
import org.mesohub.api.access.Audit;
import org.mesohub.api.access.RefusalLog;
import org.mesohub.proto.v1.ScrubRequest;

/**
 * The audit records of one call: its refusal, or the outcome of a call that deletes, curates or
 * administers. A change may complete after its client has disconnected, which adds a second record.
 */
public final class CallAudit {
  private static final int ITEMS_MAX = 100;
  private static final Set<String> SECRETS =
      Set.of("token", "proxy", "webhook", "url", "private_key", "headers");

  private final RefusalLog refusals;
  private final String method;
  private final String principal;
  private final String address;
  private boolean audited;
  private boolean failed;
  private boolean succeeded;
  private @Nullable Object request;

  CallAudit(
      RefusalLog refusals, String method, @Nullable Right right, String principal, String address) {
    this.refusals = refusals;
    this.method = method;
    this.principal = principal;
    this.address = address;
    this.audited = right == Right.DELETE || right == Right.ADMIN || right == Right.CURATE;
    this.audited |= method.contains(".ConsoleService/") && LeaderMethod.changes(action());
  }

  /** Audits a call that its right alone does not select. */
  public void include(Message description) {
    audited = true;
    request = description;
  }

  void requested(Object message) {
    request = message;
    // A scrub request without start only polls the progress.
    audited &= !(message instanceof ScrubRequest scrub) || scrub.getStart();
  }

  void refused(ApiException failure) {
    if (!failed) {
      failed = true;
      refusals.record(action(), principal, address, Refusal.of(failure));
    }
  }

  void succeeded(@Nullable MessageLite response) {
    if (audited && !succeeded) {
      succeeded = true;
      Audit.record(
          action(),
          principal,
          address,
          "OK",
          Map.of("request", summary(request), "response", summary(response)));
    }
  }

  void ended(GrpcStatus status) {
    if (status == GrpcStatus.OK) {
      succeeded(null);
    } else if (audited && !failed && !succeeded) {
      failed = true;
      Audit.record(
          action(), principal, address, status.name(), Map.of("request", summary(request)));
    }
  }

  private String action() {
    return "/" + method;
  }

  /** The fields that are set, without secrets and binary content. */
  static String summary(@Nullable Object value) {
    if (value instanceof Message message) {
      return message.getAllFields().entrySet().stream()
          .map(field -> field(field.getKey(), field.getValue()))
          .collect(Collectors.joining(" ", "{", "}"));
    }
    if (value instanceof List<?> list) {
      return list.stream()
          .limit(ITEMS_MAX)
          .map(CallAudit::summary)
          .collect(
              Collectors.joining(
                  ", ",
                  "[",
                  list.size() > ITEMS_MAX ? " and " + (list.size() - ITEMS_MAX) + " more]" : "]"));
    }
    return value instanceof ByteString bytes
        ? "(" + bytes.size() + " bytes)"
        : Objects.toString(value, "");
  }

  private static String field(FieldDescriptor field, Object value) {
    String name = field.getName();
    if (name.endsWith("_us") && value instanceof Long micros) {
      return name.substring(0, name.length() - "_us".length())
          + ":"
          + Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
    return name + ":" + (SECRETS.contains(name) ? "***" : summary(value));
  }
}
