package org.mesohub.query.cache;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * A response encoded as its result is read: header, rows, end. It can resume where another response
 * of the same rows stopped.
 */
final class ComputedResponse implements Pages {
  /**
   * How much of an answer somebody has.
   *
   * @param head whether the first page was taken
   * @param rows rows taken
   */
  record Position(boolean head, long rows) {
    static final Position START = new Position(false, 0);
  }

  private enum Next {
    HEAD,
    ROWS,
    END
  }

  private static final Page NOTHING = new Page(List.of(), 0);

  private final AnswerStream answer;
  private final Form form;
  private final Function<AnswerBatch, List<Page>> encode = this::encode;
  private final boolean headTaken;
  private Next next = Next.HEAD;

  /** Pages of the last batch that nobody has asked for yet. */
  private final Queue<Page> made = new ArrayDeque<>();

  /** Rows to leave out; touched by one worker after the other, like the next. */
  private long skip;

  /** Most rows of a page, as far as it is known how long they are. */
  private int rowsMax = Integer.MAX_VALUE;

  ComputedResponse(AnswerStream answer, Form form, Position from) {
    this.answer = answer;
    this.form = form;
    this.headTaken = from.head;
    this.skip = from.rows;
  }

  @Override
  public Future<@Nullable Page> next() {
    Page ready = made.poll();
    return ready == null ? make() : Future.succeededFuture(ready);
  }

  private Future<@Nullable Page> make() {
    return switch (next) {
      case HEAD -> {
        next = Next.ROWS;
        // Rows may depend on what the form learns here.
        yield form.head(answer).map(head -> headTaken ? NOTHING : new Page(head, 0));
      }
      case ROWS -> answer.next(encode).map(pages -> pages == null ? end() : first(pages));
      case END -> Future.succeededFuture(null);
    };
  }

  private Page first(List<Page> pages) {
    made.addAll(pages);
    Page first = made.poll();
    return first == null ? NOTHING : first;
  }

  private List<Page> encode(AnswerBatch batch) {
    int rows = batch.rows().rows();
    if (skip >= rows) {
      skip -= rows;
      return List.of();
    }
    int from = (int) skip;
    skip = 0;
    var pages = new ArrayList<Page>(1);
    while (from < rows) {
      int count = Math.min(rowsMax, rows - from);
      AnswerBatch some = count == rows ? batch : batch.part(from, from + count);
      var page = new Page(form.rows(some), count);
      if (CachePart.bytes(page) > CachingResponse.PAGES_BYTES_MAX && count > form.step()) {
        rowsMax = (count / 2 + form.step() - 1) / form.step() * form.step();
        continue;
      }
      pages.add(page);
      from += count;
    }
    return pages;
  }

  private @Nullable Page end() {
    next = Next.END;
    Buffer end = form.end(answer);
    return end == null ? null : new Page(List.of(end), 0);
  }

  @Override
  public void close() {
    answer.close();
  }
}
