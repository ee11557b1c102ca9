package org.mesohub.input.feed.fetch;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.apache.hc.client5.http.entity.DeflateInputStream;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.TruncatedChunkException;
import org.apache.hc.core5.io.CloseMode;
import org.jspecify.annotations.Nullable;
import org.mesohub.input.feed.BlockInputStream;
import org.mesohub.support.net.FetchException;

/**
 * The decoded body of a response. It ends only after all announced bytes have arrived; otherwise
 * reading throws {@link FetchException}. A body whose end is marked only by the closing of the
 * connection cannot be checked for truncation.
 */
public final class Download extends BlockInputStream {
  private static final int BUFFER_BYTES = 64 << 10;

  private final CloseableHttpClient client;
  private final Validators validators;
  private final Transfer transfer;
  private final InputStream decoded;

  /**
   * @param client closed with this, which ends the connection
   */
  Download(CloseableHttpClient client, HttpEntity body, Validators validators) throws IOException {
    this.client = client;
    this.validators = validators;
    this.transfer = new Transfer(body.getContent(), body.getContentLength());
    String header = Objects.toString(body.getContentEncoding(), "");
    List<String> codings = List.of(header.toLowerCase(Locale.ROOT).strip().split("\\s*,\\s*"));
    InputStream in = transfer;
    try {
      for (int i = codings.size() - 1; i >= 0; i--) {
        in = decode(codings.get(i), in);
      }
    } catch (IOException e) {
      throw undecodable(e);
    }
    this.decoded = in;
  }

  private static InputStream decode(String coding, InputStream in) throws IOException {
    return switch (coding) {
      // Some servers name the character set here.
      case "", "identity", "none", "utf-8" -> in;
      case "gzip", "x-gzip" -> new GZIPInputStream(in, BUFFER_BYTES);
      case "deflate" -> new DeflateInputStream(in);
      default ->
          throw FetchException.permanent(
              "the response has Content-Encoding '%s', which was not requested; download and decode it first"
                  .formatted(Fetcher.printable(coding)));
    };
  }

  private static FetchException undecodable(IOException cause) {
    return FetchException.temporary(
        "the response is truncated or does not match its Content-Encoding (%s); nothing was stored"
            .formatted(Objects.toString(cause.getMessage(), "it ends early")));
  }

  /** To be sent with the next request, once this body is stored. */
  public Validators validators() {
    return validators;
  }

  @Override
  public int read(byte[] into, int off, int len) {
    try {
      int n = decoded.read(into, off, len);
      if (n < 0) {
        transfer.transferTo(OutputStream.nullOutputStream());
      }
      return n;
    } catch (IOException e) {
      throw undecodable(e);
    }
  }

  @Override
  public void close() {
    client.close(CloseMode.IMMEDIATE);
  }

  /** The bytes as they are sent. Its failures are unchecked, so that no decoder swallows them. */
  private static final class Transfer extends BlockInputStream {
    private final InputStream in;
    private final long expected;
    private long received;

    Transfer(InputStream in, long expected) {
      this.in = in;
      this.expected = expected;
    }

    @Override
    public int read(byte[] into, int off, int len) {
      try {
        int n = in.read(into, off, len);
        received += Math.max(0, n);
        return n;
      } catch (ConnectionClosedException | TruncatedChunkException e) {
        throw interrupted("the connection was closed");
      } catch (SocketTimeoutException e) {
        throw interrupted("no data arrived within --timeout");
      } catch (IOException e) {
        throw interrupted(e.getMessage());
      }
    }

    /** Makes gzip look for a further member even if that has not arrived yet. */
    @Override
    public int available() {
      return 1;
    }

    private FetchException interrupted(@Nullable String why) {
      return FetchException.temporary(
          "the download ended after %d%s bytes (%s); nothing was stored"
              .formatted(received, expected < 0 ? "" : " of " + expected, why));
    }
  }
}
