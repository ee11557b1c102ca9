package org.mesohub.grpc.service;

import com.google.protobuf.InvalidProtocolBufferException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.query.cache.Page;
import org.mesohub.query.cache.Pages;

/**
 * Adapts a stream of {@code mesohub.v1.QueryResponse} messages to one call. They may be cached or
 * shared and date from an earlier commit, so header and trailer are set to the commit that this
 * call reads.
 */
public final class QueryResponseStream implements Pages {
  private final Call call;
  private final long commit;
  private final Pages pages;
  private boolean begun;

  /**
   * @param commit the commit to report; 0 uses the one in the pages' header
   */
  QueryResponseStream(Call call, long commit, Pages pages) {
    this.call = call;
    this.commit = commit;
    this.pages = pages;
  }

  @Override
  public Future<@Nullable Page> next() {
    if (begun) {
      return pages.next().map(page -> page == null ? null : ended(page));
    }
    begun = true;
    return pages.next().map(page -> page == null ? null : headed(page));
  }

  /** Returns a page, after copying the peer outcomes to the trailers if it is the last one. */
  private Page ended(Page page) {
    if (page.rows() == 0 && !page.messages().isEmpty()) {
      setPeerTrailers(call, page);
    }
    return page;
  }

  /** Copies the peer outcomes from the last page to the call's trailers. */
  public static void setPeerTrailers(Call call, Page end) {
    if (!call.isDone()) {
      ResponseCodec.peers(call.trailers(), read(end).getEnd().getPeersList());
    }
  }

  private static QueryResponse read(Page page) {
    try {
      return QueryResponse.parseFrom(page.messages().get(0).getBytes());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a message that was just written cannot be read", e);
    }
  }

  private Page headed(Page first) {
    QueryResponse response = read(first);
    long read = commit == 0 ? response.getHeader().getCommit() : commit;
    if (!call.isDone()) {
      call.trailers().set(ObservationReads.COMMIT_TRAILER, Long.toString(read));
    }
    if (read == response.getHeader().getCommit()) {
      return first;
    }
    var headed = response.toBuilder();
    headed.getHeaderBuilder().setCommit(read);
    return new Page(List.of(Buffer.buffer(headed.build().toByteArray())), 0);
  }

  @Override
  public void close() {
    pages.close();
  }
}
