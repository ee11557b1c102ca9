package org.mesohub.http.body;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.spool.Spool;
import org.mesohub.http.wire.table.RowFunction;
import org.mesohub.http.wire.table.SpillSpace;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.Workspace;

/** A workspace in a caller's share of the row memory and of the spool. */
public final class SpoolWorkspace implements Workspace {
  private static final long BUFFER_BYTES_MAX = 64 << 20;

  private final RowMemory.Share memory;
  private final SpoolSpace space;
  private final long bufferBytes;
  private SpillSpace.@Nullable File file;

  public SpoolWorkspace(RowMemory memory, Spool spool, String caller) {
    this.memory = memory.share(caller);
    this.space = new SpoolSpace(spool, caller);
    this.bufferBytes =
        Math.min(BUFFER_BYTES_MAX, this.memory.cellsMax() * RowFunction.CELL_BYTES / 8);
  }

  @Override
  public long bufferBytes() {
    return bufferBytes;
  }

  @Override
  public void hold(long bytes) {
    if (bytes / RowFunction.CELL_BYTES >= memory.cellsMax()) {
      throw InvalidQueryException.tooLarge(
          "these statistics need more memory than this node allows one request; select fewer stations or variables, or leave out percentiles");
    }
    memory.holdBytes(bytes);
  }

  @Override
  public void append(byte[] bytes) {
    if (file == null) {
      file = space.create();
    }
    file.append(bytes);
  }

  @Override
  public byte[] read(long offset, int count) {
    return Objects.requireNonNull(file).read(offset, count);
  }

  @Override
  public void close() {
    memory.close();
    space.close();
  }
}
