package org.mesohub.grpc.service;

import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PreparedRead;
import org.mesohub.grpc.QuestionCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.grpc.call.ReadCalls;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.query.cache.Page;
import org.mesohub.query.cache.Pages;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.Answerer;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.StatisticsAnswer;
import org.mesohub.storage.scan.Query;

/** Serves {@code Stats}. */
record StatsCall(CallContexts contexts, ResultCache results) {
  void serve(Call call, StatsRequest message) {
    ReadContext context =
        contexts.redirectable(call, message.getMaxStalenessMs(), message.getScope());
    context.notices().addAll(RequestCodec.notices(message.getSelection()));
    Answerer answerer = contexts.answerer(call, context);
    answerer
        .statistics(QuestionCodec.read(message, System.currentTimeMillis() * 1_000))
        .compose(query -> {
          // The margins that statistics read must not count as matching rows.
          Query rows =
              query.request().query().within(query.request().widestRange()).toBuilder()
                  .variables(message.getVariablesList())
                  .build();
          Explanation why =
              message.hasExplain()
                  ? new Explanation(
                      answerer, new Question.Rows(rows, message.getDerive()), message.getExplain())
                  : null;
          return query
              .prepare()
              .compose(
                  read -> pages(call, answerer, query, context.shared(read), message.getArrow()))
              .map(pages -> why == null ? pages : why.addToStatistics(pages));
        })
        .onComplete(pages -> Outbound.pump(call, pages, call::fail), call::fail);
  }

  private Future<Pages> pages(
      Call call, Answerer answerer, StatisticsAnswer query, PreparedRead read, boolean asArrow) {
    Supplier<Pages> make =
        () ->
            new StatsPages(
                query.open(call.vertx(), read, answerer.workspaces()),
                answerer.context().notices(),
                query.request().query().asOfCommit(),
                asArrow);
    return cached(
        call, results, read, asArrow ? "mesohub.v1.Stats.arrow" : "mesohub.v1.Stats", make);
  }

  /**
   * Serves a response through the result cache, and takes over the closing of its read.
   *
   * @param make creates the pages; the first must be empty, which marks a restart
   */
  static Future<Pages> cached(
      Call call, ResultCache results, PreparedRead read, String form, Supplier<Pages> make) {
    return Future.succeededFuture()
        .map(start -> open(call, results, read, form, make))
        .onFailure(e -> read.close());
  }

  private static Pages open(
      Call call, ResultCache results, PreparedRead read, String form, Supplier<Pages> make) {
    if (!call.isDone() && read.commit() != 0) {
      call.trailers().set(ObservationReads.COMMIT_TRAILER, Long.toString(read.commit()));
    }

    PreparedRead.AnswerName name = read.name();
    if (name == null
        || ReadCalls.bypassesCache(call)
        || (!name.lasting() && name.validator() == null)) {
      return new Resuming(make.get(), read::close);
    }
    Supplier<Pages> onMiss = Objects.requireNonNull(call.reader().profile()).onMiss(make);
    // Pages can be skipped by their number only if a restart gives the same ones.
    return new Resuming(
        name.lasting()
            ? results.open(name, form, onMiss, read::close)
            : results.openUnshared(name, form, onMiss, read::close),
        () -> {});
  }

  /** Skips the pages that were sent before a restart. */
  private static final class Resuming implements Pages {
    private final Pages pages;
    private final Runnable onClose;
    private long sent;
    private long position;

    Resuming(Pages pages, Runnable onClose) {
      this.pages = pages;
      this.onClose = onClose;
    }

    @Override
    public Future<@Nullable Page> next() {
      return pages.next().map(page -> page == null ? null : unsent(page));
    }

    private Page unsent(Page page) {
      position = page.messages().isEmpty() ? 0 : position + 1;
      if (position <= sent) {
        return new Page(List.of(), 0);
      }
      sent = position;
      return page;
    }

    @Override
    public void close() {
      pages.close();
      onClose.run();
    }
  }
}
