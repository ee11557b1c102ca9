package org.mesohub.http.body;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.query.cache.Page;
import org.mesohub.query.cache.Pages;

/**
 * A coalesced or cached response body, read from {@code BodyPages}. These may restart when the
 * client falls behind or a cached part is evicted; the bytes already sent are then skipped. They
 * are verified to be the same, since the halves of two different bodies would look like a complete
 * one.
 */
final class SharedBody implements BodySource {
  private final Pages pages;
  private final CRC32C sent = new CRC32C();
  private final CRC32C skipped = new CRC32C();
  private final Map<String, String> trailers = new TreeMap<>();
  private String incomplete = "";
  private String warning = "";
  private String notices = "";
  private long sentBytes;
  private long skipBytes;

  SharedBody(Pages pages) {
    this.pages = pages;
  }

  @Override
  public Future<@Nullable Buffer> next() {
    return pages.next().map(page -> page == null ? null : accept(page));
  }

  private Buffer accept(Page page) {
    switch (page.messages().size()) {
      case 0 -> {
        skipped.reset();
        skipBytes = sentBytes;
      }
      case 1 -> {
        Buffer unsent = skip(page.messages().get(0));
        update(sent, unsent);
        sentBytes += unsent.length();
        return unsent;
      }
      case 3 -> {
        incomplete = page.messages().get(0).toString();
        warning = page.messages().get(1).toString();
        notices = page.messages().get(2).toString();
      }
      default -> {
        if (skipBytes > 0) {
          throw differs();
        }
        new JsonObject(page.messages().get(0))
            .forEach(trailer -> trailers.put(trailer.getKey(), String.valueOf(trailer.getValue())));
      }
    }
    return Buffer.buffer();
  }

  private static ApiException differs() {
    return ApiException.unavailable(
        "the recomputed response differs from the part already sent; try again");
  }

  private Buffer skip(Buffer bytes) {
    if (skipBytes == 0) {
      return bytes;
    }
    int count = (int) Math.min(skipBytes, bytes.length());
    update(skipped, bytes.slice(0, count));
    skipBytes -= count;
    if (skipBytes == 0 && skipped.getValue() != sent.getValue()) {
      throw differs();
    }
    return bytes.slice(count, bytes.length());
  }

  private static void update(CRC32C checksum, Buffer bytes) {
    checksum.update(((BufferInternal) bytes).getByteBuf().nioBuffer());
  }

  @Override
  public String warning() {
    return warning;
  }

  @Override
  public String notices() {
    return notices;
  }

  @Override
  public String incomplete() {
    return incomplete;
  }

  @Override
  public Map<String, String> trailers() {
    return trailers;
  }

  @Override
  public void close() {
    pages.close();
  }
}
