package org.mesohub.http.body;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import org.mesohub.api.ApiException;
import org.mesohub.http.spool.Spool;
import org.mesohub.http.spool.SpoolFile;
import org.mesohub.http.wire.table.SpillSpace;
import org.mesohub.storage.scan.InvalidQueryException;

/** The spill files of one response, in its caller's share of the spool. Thread-safe. */
public final class SpoolSpace implements SpillSpace {
  private final Spool spool;
  private final String caller;
  private final List<SpoolFile> files = new ArrayList<>();
  private boolean closed;

  public SpoolSpace(Spool spool, String caller) {
    this.spool = spool;
    this.caller = caller;
  }

  @Override
  public File create() {
    SpoolFile file = spool.create(caller);
    if (file == null) {
      throw noSpace();
    }
    if (!register(file)) {
      spool.release(file);
      throw cancelled();
    }
    return new File() {
      @Override
      public void append(byte[] bytes) {
        if (!spool.append(file, bytes)) {
          throw refusal(bytes.length);
        }
      }

      @Override
      public byte[] read(long offset, int count) {
        try {
          return file.read(offset, count);
        } catch (IOException e) {
          throw readFailure(e);
        }
      }

      @Override
      public void delete() {
        release(file);
      }
    };
  }

  private synchronized boolean register(SpoolFile file) {
    return !closed && files.add(file);
  }

  private synchronized void release(SpoolFile file) {
    if (files.remove(file)) {
      spool.release(file);
    }
  }

  /** Deletes the files, and fails the work that still uses them. */
  public synchronized void close() {
    closed = true;
    List.copyOf(files).forEach(this::release);
  }

  private synchronized RuntimeException readFailure(IOException cause) {
    return closed ? cancelled() : new UncheckedIOException("cannot read a spill file", cause);
  }

  private synchronized RuntimeException refusal(int bytes) {
    if (closed) {
      return cancelled();
    }
    return files.stream().mapToLong(SpoolFile::length).sum() + bytes <= spool.fileBytesMax()
        ? noSpace()
        : InvalidQueryException.tooLarge(
            String.format(
                Locale.ROOT,
                "this response must sort its rows on disk, and may use %,d bytes (http.spool); request fewer days, stations or variables",
                spool.fileBytesMax()));
  }

  private static ApiException noSpace() {
    return ApiException.overloaded(
        "this response must sort its rows on disk, and the spool (http.spool) or the disk is full; try again later, or request fewer days, stations or variables");
  }

  private static CancellationException cancelled() {
    return new CancellationException("the response was closed");
  }
}
