package org.mesohub.storage.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.proto.internal.v1.CommitRecord;

class JournalTest {
  @Test
  void the_oldest_records_make_room() {
    Journal journal = Journal.EMPTY;
    var record = CommitRecord.newBuilder().setSource("s".repeat(Journal.BYTES_MAX / 10));
    for (int commit = 1; commit <= 30; commit++) {
      journal = journal.plus(record.setCommit(commit).build());
    }
    assertThat(journal.records().keySet()).hasSize(9).startsWith(22L).endsWith(30L);
    assertThat(Journal.of(List.copyOf(journal.records().values()))).isEqualTo(journal);
  }
}
