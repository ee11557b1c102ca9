package org.mesohub.input.ingest.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.FormatReader;

/**
 * Lets a reader pull an input that arrives in pieces. The reader runs only while a call of this
 * class waits for it, so a slow sender holds no parser's slot. Between the calls its state stays on
 * a thread of its own; an input that is complete at the first call needs none. One caller at a
 * time.
 */
final class PulledInput {
  private final FormatReader reader;
  private final Runnable resumed;
  private final Deque<ByteBuffer> pieces = new ArrayDeque<>();
  private final Semaphore readersTurn = new Semaphore(0);
  private final Semaphore callersTurn = new Semaphore(0);
  private boolean hasThread;
  private boolean isComplete;
  private volatile boolean isAbandoned;
  private @Nullable String format;
  private @Nullable Throwable failure;

  /**
   * @param resumed runs on the reader's own thread whenever that goes on
   */
  PulledInput(FormatReader reader, Runnable resumed) {
    this.reader = reader;
    this.resumed = resumed;
  }

  /** The array must not change afterwards. */
  void add(byte[] data, int from, int length) {
    if (length > 0) {
      pieces.add(ByteBuffer.wrap(data, from, length));
    }
  }

  /** Returns when the reader has taken all pieces, or throws its failure. */
  void readPieces() {
    if (!hasThread) {
      // Not a virtual thread, whose CPU time cannot be measured.
      Thread.ofPlatform().name("mesohub-reader").daemon().start(this::runOnOwnThread);
      hasThread = true;
    }
    if (format == null && failure == null) {
      readersTurn.release();
      callersTurn.acquireUninterruptibly();
    }
    if (failure instanceof Error error) {
      throw error;
    }
    if (failure instanceof RuntimeException exception) {
      throw exception;
    }
  }

  /** Ends the input, and returns its format. */
  String readToEnd() {
    isComplete = true;
    if (hasThread) {
      readPieces();
    }
    return format == null ? read() : format;
  }

  /** Makes a waiting reader fail, so that it releases its files and its thread. Does not block. */
  void abandon() {
    isAbandoned = true;
    readersTurn.release();
  }

  private void runOnOwnThread() {
    try {
      awaitTurn();
      format = read();
    } catch (RuntimeException | Error e) {
      failure = e;
    } finally {
      callersTurn.release();
    }
  }

  private void awaitTurn() {
    if (!isAbandoned) {
      readersTurn.acquireUninterruptibly();
    }
    if (isAbandoned) {
      throw new UncheckedIOException(new IOException("the put was abandoned"));
    }
    resumed.run();
  }

  private String read() {
    try {
      return reader.read(new Pieces());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private final class Pieces extends ArrayInput {
    @Override
    protected int readSome(byte[] into, int off, int len) {
      while (pieces.isEmpty() && !isComplete) {
        callersTurn.release();
        awaitTurn();
      }
      ByteBuffer piece = pieces.peek();
      if (piece == null) {
        return -1;
      }
      int count = Math.min(len, piece.remaining());
      piece.get(into, off, count);
      if (!piece.hasRemaining()) {
        pieces.remove();
      }
      return count;
    }
  }
}
