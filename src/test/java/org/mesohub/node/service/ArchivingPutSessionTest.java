package org.mesohub.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.observation.ObservationBatch;

class ArchivingPutSessionTest {
  private final List<String> sources = new ArrayList<>();
  private final List<String> kept = new ArrayList<>();

  /** Begins a put; neither its object nor its rows come to an end. */
  private void put(Consumer<PutSession> input) {
    var objects =
        fake(ObjectApi.class, arguments -> kept.add(((ObjectApi.Wanted) arguments[0]).id()));
    var rows = fake(PutSession.class, arguments -> {});
    var options = PutOptions.builder("me").source("evening feed").build();
    var put =
        new ArchivingPutSession(
            objects,
            options,
            named -> {
              sources.add(named.source());
              return rows;
            });
    input.accept(put);
    put.finish();
  }

  /** Whether the file goes when the rows of a put that has stored it are refused. */
  private static boolean isDeleted(PutOptions.@Nullable Token token, boolean clientGoes) {
    Promise<PutOutcome> outcome = Promise.promise();
    var deleted = new AtomicBoolean();
    Future<?> stored = Future.succeededFuture(new ObjectApi.Stored(null, false));
    var upload = answering(ObjectApi.Upload.class, (method, arguments) -> stored);
    var objects =
        answering(
            ObjectApi.class,
            (method, arguments) -> {
              deleted.set(method.equals("delete"));
              return Future.succeededFuture(upload);
            });
    var rows = answering(PutSession.class, (method, arguments) -> outcome.future());
    var put =
        new ArchivingPutSession(
            objects, PutOptions.builder("me").source("s").token(token).build(), named -> rows);
    put.bytes(new byte[1], 0, 1);
    Future<PutOutcome> told = put.finish();
    if (clientGoes) {
      put.cancel();
    }
    outcome.fail(new ApiException(ApiException.Reason.INVALID, "the put has ended"));
    assertThat(told.failed()).isTrue();
    return deleted.get();
  }

  private static <T> T fake(Class<T> type, Consumer<Object[]> called) {
    return answering(
        type,
        (method, arguments) -> {
          called.accept(arguments);
          return Future.future(never -> {});
        });
  }

  private static <T> T answering(Class<T> type, BiFunction<String, Object[], Future<?>> answer) {
    Object fake =
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (self, method, arguments) -> answer.apply(method.getName(), arguments));
    return type.cast(fake);
  }

  @Test
  void rows_that_are_no_file_keep_the_source_that_the_client_names() {
    put(rows -> rows.message(new byte[1]));
    put(rows -> rows.batch(new ObservationBatch(0, List.of(), new int[0], new long[0], List.of())));

    assertThat(sources).containsExactly("evening feed", "evening feed");
    assertThat(kept).isEmpty();
  }

  @Test
  void a_try_that_was_given_up_leaves_its_file_to_the_repetition() {
    var token = new PutOptions.Token("client", 1);

    assertThat(isDeleted(token, true)).isFalse();
    assertThat(isDeleted(token, false)).isTrue();
    assertThat(isDeleted(null, true)).isTrue();
  }

  @Test
  void rows_of_a_file_name_the_object_that_it_is_kept_as() {
    put(rows -> {
      rows.bytes(new byte[2], 0, 1);
      rows.bytes(new byte[2], 1, 1);
    });

    assertThat(sources).hasSize(1).isEqualTo(kept);
    assertThat(sources.get(0)).matches("sources/[0-9a-f-]{36}/evening feed");
  }
}
