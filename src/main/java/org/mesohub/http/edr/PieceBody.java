package org.mesohub.http.edr;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.Iterator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.wire.edr.ResponsePart;

/** A body that is rendered on workers, a part at a time. */
final class PieceBody implements BodySource {
  private final Vertx vertx;
  private final Supplier<Iterator<ResponsePart>> open;
  private final BodyEncoder encoder;
  private @Nullable Iterator<ResponsePart> pieces;

  /**
   * @param open called once, on a worker; must return at least one piece
   */
  PieceBody(Vertx vertx, Supplier<Iterator<ResponsePart>> open, BodyEncoder encoder) {
    this.vertx = vertx;
    this.open = open;
    this.encoder = encoder;
  }

  /** Renders the next pieces. */
  static ByteBuilder part(Iterator<ResponsePart> pieces) {
    var text = new ByteBuilder(PART_BYTES);
    while (text.size() < 4 * PART_BYTES && pieces.hasNext()) {
      pieces.next().write(text);
    }
    return text;
  }

  @Override
  public Future<@Nullable Buffer> next() {
    return vertx.<@Nullable Buffer>executeBlocking(this::render, false);
  }

  private @Nullable Buffer render() {
    Iterator<ResponsePart> rest = pieces == null ? open.get() : pieces;
    pieces = rest;
    if (!rest.hasNext()) {
      return null;
    }
    ByteBuilder text = part(rest);
    return rest.hasNext() ? encoder.encode(text) : encoder.finish(text);
  }

  @Override
  public void close() {}
}
