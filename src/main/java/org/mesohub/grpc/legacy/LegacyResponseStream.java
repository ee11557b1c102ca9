package org.mesohub.grpc.legacy;

import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.service.QueryResponseStream;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.query.cache.Page;
import org.mesohub.query.cache.Pages;

/**
 * A response stream of the legacy (2018) protocol. The last page holds the peers' outcomes, which
 * go into the trailers. If rows may be missing, those available are followed by a Response with
 * code 2 and by a failed status: some clients check only the code, others never do.
 */
final class LegacyResponseStream implements Pages {
  private static final Page NOTHING = new Page(List.of(), 0);
  private static final String LOCAL_ONLY = "use a fromSender other than " + LegacyGet.END_USER;

  private final Call call;
  private final Pages pages;
  private Future<Void> completeness;

  /**
   * @param suspectedLoop whether peers were skipped to break a possible forwarding loop
   */
  LegacyResponseStream(Call call, Pages pages, boolean suspectedLoop) {
    this.call = call;
    this.pages = pages;
    this.completeness =
        suspectedLoop
            ? LegacyPartialResults.failure(
                "no peer was queried, because a 2018 cluster has not yet responded to an"
                    + " identical request",
                LOCAL_ONLY)
            : Future.succeededFuture();
  }

  @Override
  public Future<@Nullable Page> next() {
    return pages
        .next()
        .compose(page -> page == null ? end() : Future.succeededFuture(withoutEnd(page)));
  }

  private Page withoutEnd(Page page) {
    if (page.rows() > 0 || page.messages().isEmpty()) {
      return page;
    }
    QueryResponseStream.setPeerTrailers(call, page);
    QueryResponse last = Messages.parse(QueryResponse.parser(), page.messages().get(0).getBytes());
    completeness =
        LegacyPartialResults.check(
            FederationCodec.outcomes(last.getEnd().getPeersList()), LOCAL_ONLY);
    return NOTHING;
  }

  private Future<@Nullable Page> end() {
    if (completeness.failed() && !call.isDone()) {
      call.write(
          Response.newBuilder()
              .setCode(StatusCode.Failed)
              .setMsg(completeness.cause().getMessage())
              .build());
    }
    return completeness.mapEmpty();
  }

  @Override
  public void close() {
    pages.close();
  }
}
