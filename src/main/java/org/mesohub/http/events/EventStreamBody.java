package org.mesohub.http.events;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NewRounds;
import org.mesohub.api.NewRounds.Round;
import org.mesohub.api.NodeApi;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.RowPieces;
import org.mesohub.http.wire.erddap.NewRows;
import org.mesohub.http.wire.erddap.Places;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;

/** A response body that streams new rows as server-sent events until the client disconnects. */
final class EventStreamBody implements BodySource {
  /** The interval of keepalive comments, which stop proxies from closing an idle stream. */
  private static final long KEEPALIVE_MS = 15_000;

  private static final String PREAMBLE = "retry: 2000\n\n";

  private final Vertx vertx;
  private final NewRounds rounds;
  private final NewRows rows;
  private final ReadContext context;
  private final Supplier<Future<Places>> currentPlaces;
  private final Runnable onClose;
  private final ByteBuilder text = new ByteBuilder(16 * 1024);
  private long sentNanos = System.nanoTime();
  private boolean begun;
  private boolean closed;
  private @Nullable Round round;
  private @Nullable RowPieces pieces;

  /** The version of the station records whose positions the rows take. */
  private @Nullable Object records;

  /**
   * @param query that of {@code rows}, with its names resolved
   * @param since the commit after which rows are new; negative for the current one
   */
  EventStreamBody(
      Exchange exchange,
      NewRows rows,
      Query query,
      long since,
      Supplier<Future<Places>> currentPlaces,
      Runnable onClose) {
    this.vertx = exchange.vertx();
    this.rounds = exchange.local().follow(exchange.vertx(), query, since);
    this.rows = rows;
    this.context = exchange.local();
    this.currentPlaces = currentPlaces;
    this.onClose = onClose;
  }

  @Override
  public Future<@Nullable Buffer> next() {
    if (!begun) {
      begun = true;
      return Future.succeededFuture(Buffer.buffer(PREAMBLE));
    }
    RowPieces current = pieces;
    return current == null
        ? rounds.next().compose(this::withCurrentPlaces).map(this::begin)
        : current.next().map(bytes -> bytes == null ? endRound() : sent(bytes));
  }

  /** A station may have moved since the stream began. */
  private Future<@Nullable Round> withCurrentPlaces(@Nullable Round found) {
    if (found == null || !rows.needsPlaces()) {
      return Future.succeededFuture(found);
    }
    return context
        .version()
        .compose(this::updatePlaces)
        .onFailure(e -> found.rows().close())
        .map(done -> found);
  }

  /** Only after an edit: new rows alone must not make every stream list the stations. */
  private Future<?> updatePlaces(NodeApi.Version now) {
    if (now.lists().equals(records)) {
      return Future.succeededFuture();
    }
    return currentPlaces
        .get()
        .map(places -> {
          rows.update(places);
          records = now.lists();
          return places;
        });
  }

  private Buffer begin(@Nullable Round found) {
    if (found == null) {
      boolean idle = System.nanoTime() - sentNanos > KEEPALIVE_MS * 1_000_000;
      return idle ? sent(Buffer.buffer(":\n\n")) : Buffer.buffer();
    }
    if (closed) {
      found.rows().close();
    } else {
      round = found;
      rows.begin(found.rows().header().columns());
      pieces = new RowPieces(vertx, found.rows(), rows::pieceRows, piece -> encode(found, piece));
    }
    return Buffer.buffer();
  }

  /** Runs on a worker. */
  private Buffer encode(Round of, AnswerBatch piece) {
    text.clear();
    rows.rows(piece, of.after(), of.upTo(), text);
    return Buffer.buffer(text.size()).appendBytes(text.array(), 0, text.size());
  }

  private Buffer endRound() {
    text.clear();
    Round current = round;
    if (current != null) {
      round = null;
      pieces = null;
      rounds.told(current);
      NewRows.complete(current.upTo(), text);
    }
    return sent(Buffer.buffer(text.toString()));
  }

  private Buffer sent(Buffer bytes) {
    if (bytes.length() > 0) {
      sentNanos = System.nanoTime();
    }
    return bytes;
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      rows.cancel();
      onClose.run();
      Round current = round;
      if (current != null) {
        current.rows().close();
      }
    }
  }
}
