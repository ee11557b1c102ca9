package org.mesohub.ingest.undo;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.Journal;
import org.mesohub.catalog.Reversals;
import org.mesohub.ingest.commit.PutInfo;
import org.mesohub.ingest.commit.PutShares;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.RecordedPut;

/** Finds the puts in the journal that read the same file differently. Thread-safe. */
public final class OtherReadings {
  private static final int FILES_MAX = 20_000;
  private static final int COMMITS_PER_FILE_MAX = 8;

  /** The latest commits of the latest files, by input hash. */
  private final Map<Long, List<Long>> commits = new LinkedHashMap<>();

  private long indexed;

  /** The ids of those that are not reverted, newest first. */
  public synchronized List<String> of(PutInfo info, CatalogueState state) {
    Journal journal = state.retention().journal();
    for (long commit : journal.records().tailMap(indexed, false).keySet()) {
      index(Objects.requireNonNull(journal.get(commit)));
    }
    var ids = new ArrayList<String>();
    for (long commit : commits.getOrDefault(info.fingerprint().input(), List.of())) {
      CommitRecord record =
          Objects.requireNonNullElse(journal.get(commit), CommitRecord.getDefaultInstance());
      for (RecordedPut put : record.getPutsList()) {
        String source = Journal.source(record, put);
        if (put.getInputHash() == info.fingerprint().input()
            && put.getReadingHash() != info.fingerprint().reading()
            && source.equals(info.options().source())
            && PutShares.networks(record, put).stream().allMatch(info.options().scope()::permits)
            && state.retention().reversals().active().stream()
                .noneMatch(one -> Reversals.undoes(one, commit, source, put.getId()))) {
          ids.add(put.getId());
        }
      }
    }
    return ids.stream().distinct().toList();
  }

  private void index(CommitRecord record) {
    indexed = record.getCommit();
    for (RecordedPut put : record.getPutsList()) {
      List<Long> ofFile = commits.computeIfAbsent(put.getInputHash(), any -> new ArrayList<>(1));
      if (put.getReplaces()) {
        ofFile.clear();
      }
      ofFile.add(0, indexed);
      if (ofFile.size() > COMMITS_PER_FILE_MAX) {
        ofFile.remove(COMMITS_PER_FILE_MAX);
      }
      if (commits.size() > FILES_MAX) {
        commits.remove(commits.keySet().iterator().next());
      }
    }
  }
}
