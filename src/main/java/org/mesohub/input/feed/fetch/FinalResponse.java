package org.mesohub.input.feed.fetch;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.input.feed.BlockInputStream;

/**
 * The response after interim ones, such as 103 Early Hints (RFC 9110, 15.2). Java 17 takes an
 * interim response for the final one, and presents the rest of the connection as its body.
 */
final class FinalResponse extends HttpURLConnection {
  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([0-9]{3}) ?(.*)");
  private static final Pattern CHUNK = Pattern.compile("(\\p{XDigit}{1,15})\\s*(;.*)?");
  private static final int SWITCHING_PROTOCOLS = 101;

  /** Of all status lines and headers together, and of one chunk's size line. */
  private static final int HEAD_BYTES_MAX = 256 << 10;

  private final HttpURLConnection interim;
  private final InputStream in;
  private final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private int headBytes;

  private FinalResponse(HttpURLConnection interim) throws IOException {
    super(interim.getURL());
    this.interim = interim;
    this.in = new BufferedInputStream(interim.getInputStream());
    do {
      readHead();
    } while (isInterim(responseCode));
  }

  /** Sends a request and returns its final response. */
  static HttpURLConnection of(HttpURLConnection request) throws IOException {
    return isInterim(request.getResponseCode()) ? new FinalResponse(request) : request;
  }

  private static boolean isInterim(int status) {
    return status / 100 == 1 && status != SWITCHING_PROTOCOLS;
  }

  private void readHead() throws IOException {
    Matcher status = STATUS.matcher(line());
    if (!status.matches()) {
      throw new IOException("no response follows the interim one");
    }
    responseCode = Integer.parseInt(status.group(1));
    responseMessage = status.group(2);
    headers.clear();
    for (String line = line(); !line.isEmpty(); line = line()) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        headers.put(line.substring(0, colon), line.substring(colon + 1).strip());
      }
    }
  }

  private String line() throws IOException {
    var line = new StringBuilder();
    for (int b = in.read(); ; b = in.read()) {
      if (b < 0) {
        throw new EOFException("the connection was closed");
      }
      if (++headBytes > HEAD_BYTES_MAX) {
        throw new IOException("the response's headers are too long");
      }
      if (b == '\n') {
        return line.toString().stripTrailing();
      }
      line.append((char) b);
    }
  }

  @Override
  public @Nullable String getHeaderField(String name) {
    return headers.get(name);
  }

  @Override
  public InputStream getInputStream() {
    boolean chunked = headers.containsKey("Transfer-Encoding");
    long length = getContentLengthLong();
    return chunked || length >= 0 ? new Body(chunked, chunked ? 0 : length) : in;
  }

  @Override
  public void connect() {}

  @Override
  public void disconnect() {
    interim.disconnect();
  }

  @Override
  public boolean usingProxy() {
    return interim.usingProxy();
  }

  /** A body of a stated length, or in chunks (RFC 9112, 7.1). */
  private final class Body extends BlockInputStream {
    private boolean moreChunks;
    private long remaining;

    Body(boolean chunked, long length) {
      this.moreChunks = chunked;
      this.remaining = length;
    }

    @Override
    public int read(byte[] into, int off, int len) throws IOException {
      if (remaining == 0 && moreChunks) {
        headBytes = 0;
        String line = line();
        Matcher size = CHUNK.matcher(line.isEmpty() ? line() : line);
        if (!size.matches()) {
          throw new IOException("a chunk has no valid size");
        }
        remaining = Long.parseLong(size.group(1), 16);
        moreChunks = remaining > 0;
      }
      if (remaining == 0) {
        return -1;
      }
      int count = in.read(into, off, (int) Math.min(len, remaining));
      if (count < 0) {
        throw new EOFException("the connection was closed");
      }
      remaining -= count;
      return count;
    }
  }
}
