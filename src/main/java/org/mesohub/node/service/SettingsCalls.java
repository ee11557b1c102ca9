package org.mesohub.node.service;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.mesohub.api.NoticeCodec;
import org.mesohub.grpc.SettingsCall;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.IssuedSecret;
import org.mesohub.proto.v1.SettingChange;
import org.mesohub.query.local.ApiErrors;

/**
 * Collects the handlers of {@code mesohub.v1.SettingsService} before the ports open. They run on
 * workers and may block.
 */
public final class SettingsCalls {
  private final Vertx vertx;
  private final List<SettingsCall<?>> calls = new CopyOnWriteArrayList<>();

  public SettingsCalls(Vertx vertx) {
    this.vertx = vertx;
  }

  /** Adds a method whose handler gets the name of the administrator and the request. */
  public <T> void add(String method, Parser<T> parser, BiFunction<String, T, Message> handler) {
    calls.add(
        new SettingsCall<>(
            method,
            parser,
            (principal, request) ->
                ApiErrors.translated(
                    vertx.executeBlocking(() -> handler.apply(principal, request), false))));
  }

  /** Adds a method whose handler describes what it has changed. */
  public <T> void addChange(String method, Parser<T> parser, Function<T, List<Notice>> handler) {
    add(method, parser, (principal, request) -> change(handler.apply(request)));
  }

  /** The response that describes a change. */
  public static Message change(List<Notice> lines) {
    return SettingChange.newBuilder()
        .setText(Notice.lines(lines))
        .addAllTypedNotices(NoticeCodec.write(lines))
        .build();
  }

  static IssuedSecret issued(String secret, List<Notice> lines) {
    return IssuedSecret.newBuilder()
        .setToken(secret)
        .setText(Notice.lines(lines))
        .addAllTypedNotices(NoticeCodec.write(lines))
        .build();
  }

  /** Adds a method whose handler does not block, for work that outlasts a worker's time limit. */
  public <T> void addAsync(
      String method, Parser<T> parser, BiFunction<String, T, CompletableFuture<Message>> handler) {
    calls.add(
        new SettingsCall<>(
            method,
            parser,
            (principal, request) ->
                ApiErrors.translated(
                    Future.fromCompletionStage(
                        handler.apply(principal, request), vertx.getOrCreateContext()))));
  }

  public List<SettingsCall<?>> all() {
    return List.copyOf(calls);
  }
}
