package org.mesohub.format.binary.container;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ArrayInput;

/**
 * A temporary file for input that needs random access or is read again. It is unlinked when it is
 * opened, so its space is freed when it is closed or collected, or the process ends.
 *
 * <p>A failure of the disk is an {@link UncheckedIOException}; a checked exception means that the
 * content refers to bytes that it does not have.
 */
public final class InputSpool implements AutoCloseable {
  private static final int BUFFER_BYTES = 32 << 10;

  private final FileChannel file;
  private long length;

  public InputSpool(@Nullable Path folder) {
    try {
      file =
          FileChannel.open(
              createFile(folder),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create a temporary file", e);
    }
  }

  /** A node removes files with this suffix after a crash. */
  static Path createFile(@Nullable Path folder) throws IOException {
    return folder == null
        ? Files.createTempFile("input-", ".spill")
        : Files.createTempFile(folder, "input-", ".spill");
  }

  public void append(byte[] buf, int off, int len) {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(buf, off, len);
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a temporary file", e);
    }
    length += len;
  }

  /** Appends the rest of a stream. */
  public void append(InputStream in) throws IOException {
    var piece = new byte[ArrayInput.PIECE_BYTES];
    for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
      append(piece, 0, count);
    }
  }

  public long length() {
    return length;
  }

  /** The whole content, at most 2 GiB; the buffer outlives {@link #close}. */
  public ByteBuffer map() {
    try {
      return file.map(FileChannel.MapMode.READ_ONLY, 0, length);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read a temporary file", e);
    }
  }

  public FileChannel channel() {
    return file;
  }

  /** Exactly {@code count} bytes from an offset, in a big-endian buffer with an array. */
  public ByteBuffer read(long offset, int count) throws EOFException {
    if (offset < 0 || count < 0 || offset > length - count) {
      throw new EOFException("it refers to bytes beyond its end");
    }
    var bytes = new byte[count];
    for (int at = 0; at < count; ) {
      at += readAt(offset + at, bytes, at, count - at);
    }
    return ByteBuffer.wrap(bytes);
  }

  /** The bytes from an offset to the end. The stream need not be closed. */
  public InputStream stream(long offset) {
    return new BufferedInputStream(new Tail(offset), BUFFER_BYTES);
  }

  private int readAt(long offset, byte[] into, int off, int len) {
    try {
      // The JDK copies through a direct buffer of the same size, which each thread keeps.
      return file.read(ByteBuffer.wrap(into, off, Math.min(len, BUFFER_BYTES)), offset);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read a temporary file", e);
    }
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close a temporary file", e);
    }
  }

  private final class Tail extends ArrayInput {
    private long position;

    Tail(long position) {
      this.position = position;
    }

    @Override
    protected int readSome(byte[] into, int off, int len) {
      int count = readAt(position, into, off, len);
      position += Math.max(0, count);
      return count;
    }
  }
}
