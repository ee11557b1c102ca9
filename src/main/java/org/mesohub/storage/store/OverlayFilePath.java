package org.mesohub.storage.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.util.Arrays;
import java.util.TreeMap;
import org.h2.store.fs.FakeFileChannel;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.mesohub.Internal;

/**
 * A file whose changes stay in memory, so that a damaged store can be tried out without being
 * touched. Public because the store makes instances by reflection.
 */
public final class OverlayFilePath extends FilePathWrapper {
  private static final String SCHEME = "overlay";

  /** Name for the store of a file, which must exist. */
  @Internal
  public static String of(String file) {
    FilePath.register(new OverlayFilePath());
    return SCHEME + ":" + file;
  }

  @Override
  public FileChannel open(String mode) throws IOException {
    return new Overlay(super.open("r"));
  }

  @Override
  public boolean canWrite() {
    return true;
  }

  @Override
  public String getScheme() {
    return SCHEME;
  }

  private static final class Overlay extends FileBaseDefault {
    private static final int BLOCK = 4_096;

    private final FileChannel file;
    private final TreeMap<Long, byte[]> changed = new TreeMap<>();
    private long size;

    /** Bytes of the file that have not been truncated away. */
    private long visible;

    Overlay(FileChannel file) throws IOException {
      this.file = file;
      this.size = file.size();
      this.visible = size;
    }

    private byte[] block(long number) throws IOException {
      byte[] block = changed.get(number);
      if (block != null) {
        return block;
      }
      long start = number * BLOCK;
      block = new byte[BLOCK];
      var into = ByteBuffer.wrap(block, 0, Math.clamp(visible - start, 0, BLOCK));
      while (into.hasRemaining()) {
        if (file.read(into, start + into.position()) < 0) {
          break;
        }
      }
      return block;
    }

    @Override
    public synchronized int read(ByteBuffer into, long position) throws IOException {
      if (position >= size) {
        return -1;
      }
      int offset = (int) (position % BLOCK);
      int length = (int) Math.min(Math.min(into.remaining(), BLOCK - offset), size - position);
      into.put(block(position / BLOCK), offset, length);
      return length;
    }

    @Override
    public synchronized int write(ByteBuffer from, long position) throws IOException {
      int offset = (int) (position % BLOCK);
      int length = Math.min(from.remaining(), BLOCK - offset);
      byte[] block = block(position / BLOCK);
      from.get(block, offset, length);
      changed.put(position / BLOCK, block);
      size = Math.max(size, position + length);
      return length;
    }

    @Override
    protected synchronized void implTruncate(long length) {
      size = Math.min(size, length);
      visible = Math.min(visible, length);
      changed.tailMap(length / BLOCK, false).clear();
      byte[] last = changed.get(length / BLOCK);
      if (last != null) {
        Arrays.fill(last, (int) (length % BLOCK), BLOCK, (byte) 0);
      }
    }

    @Override
    public synchronized long size() {
      return size;
    }

    @Override
    public FileLock tryLock(long position, long length, boolean shared) {
      return new FileLock(FakeFileChannel.INSTANCE, position, length, shared) {
        @Override
        public boolean isValid() {
          return true;
        }

        @Override
        public void release() {}
      };
    }

    @Override
    protected void implCloseChannel() throws IOException {
      file.close();
    }
  }
}
