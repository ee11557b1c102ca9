package org.mesohub.node;

import static org.mesohub.node.NodeFixture.await;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.ApiException;
import org.mesohub.http.Web;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.Content;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.wire.Params;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/** A route that throws after it has pinned a snapshot responds, and passes the leak check. */
class FailedBodyIT {
  @TempDir Path data;

  @Test
  void whenItsBodyCannotBeCreated() {
    assertRefusedAndReleased(400, "text/plain", FailedBodyIT::refuse);
  }

  @Test
  void whenItsHeadersCannotBeWritten() {
    assertRefusedAndReleased(500, "invalid\ntype", () -> BodySource.of(Buffer.buffer("row")));
  }

  private static Future<PreparedReads> reads(ReadContext context) {
    return PreparedReads.of(() -> context.prepare(Query.of(Selection.ALL), false));
  }

  private static BodySource refuse() {
    throw new ApiException(ApiException.Reason.INVALID, "refused by the test");
  }

  private void assertRefusedAndReleased(int status, String mediaType, Supplier<BodySource> body) {

    Vertx vertx = Vertx.vertx();
    try (var node = new NodeFixture(data)) {
      var web = new Web(node.node().api(), (token, right) -> "", () -> 0);
      Router router = Router.router(vertx);
      router
          .get()
          .handler(rc -> {
            var exchange = new Exchange(web, rc, Params::parse, ErrorFormat.TEXT);
            Supplier<Future<Content>> route =
                () -> Content.of(reads(exchange.context()), (reads, encoder) -> body.get());
            exchange.admit(
                Duration.ZERO, () -> exchange.respond().serve(mediaType, "", null, route));
          });
      int port =
          await(vertx.createHttpServer().requestHandler(router).listen(0, "127.0.0.1"))
              .actualPort();

      new HttpProbe(port).get("/").expect(status);
    } finally {
      await(vertx.close());
    }
  }
}
