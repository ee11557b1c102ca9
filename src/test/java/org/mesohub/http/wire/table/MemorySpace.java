package org.mesohub.http.wire.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.mesohub.format.ByteBuilder;

/** Spill files on the heap. */
public final class MemorySpace implements SpillSpace {
  int created;
  final Set<File> open = new HashSet<>();

  @Override
  public File create() {
    var content = new ByteBuilder(16);
    var file =
        new File() {
          @Override
          public void append(byte[] bytes) {
            content.append(bytes);
          }

          @Override
          public byte[] read(long offset, int count) {
            assertThat(open.contains(this)).isTrue();
            return Arrays.copyOfRange(content.array(), (int) offset, (int) offset + count);
          }

          @Override
          public void delete() {
            open.remove(this);
          }
        };
    created++;
    open.add(file);
    return file;
  }
}
