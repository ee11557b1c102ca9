package org.mesohub.input.ingest.commit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.mesohub.observation.Day;
import org.mesohub.proto.internal.v1.Repeats;

/** Chooses the {@link Repeats} that go into a log entry. For the committer's thread. */
final class RepeatSelection {
  private static final int ENTRY_BYTES_MAX = 128 << 10;
  private static final int RECENT_PUTS_MAX = 8_192;

  /** Hashes of the sources and keys of the latest puts, oldest first. */
  private final Map<Long, Boolean> recentPuts = new LinkedHashMap<>();

  /**
   * Returns the records for one log entry. Omits a put that changes nothing if its source has
   * recently put the same keys.
   */
  List<Repeats> of(List<PutJob> jobs, PreparedCommit prepared) {
    List<Repeats> chosen = new ArrayList<>();
    int bytes = 0;
    for (int i = 0; i < jobs.size(); i++) {
      Repeats found = prepared.repeats().get(i).repeats();
      boolean changed = prepared.tallies().get(i).changes();
      if (found == null || (!changed && recentPuts.containsKey(hash(jobs, prepared, i)))) {
        continue;
      }
      PutInfo info = jobs.get(i).info();
      Repeats repeats =
          found.toBuilder()
              .setPutId(info.putId())
              .setSource(info.options().source())
              .setChanged(changed)
              .build();
      bytes += repeats.getSerializedSize();
      if (bytes > ENTRY_BYTES_MAX) {
        chosen.add(Repeats.getDefaultInstance());
        break;
      }
      chosen.add(repeats);
    }
    return chosen;
  }

  /** Whether no record had to be left out of a result of {@link #of}. */
  static boolean isComplete(List<Repeats> chosen) {
    return !chosen.contains(Repeats.getDefaultInstance());
  }

  void committed(List<PutJob> jobs, PreparedCommit prepared) {
    for (int i = 0; i < jobs.size(); i++) {
      recentPuts.put(hash(jobs, prepared, i), true);
      if (recentPuts.size() > RECENT_PUTS_MAX) {
        recentPuts.remove(recentPuts.keySet().iterator().next());
      }
    }
  }

  private static long hash(List<PutJob> jobs, PreparedCommit prepared, int put) {
    // After a correction, the same keys may have other values.
    long corrections =
        prepared.days().stream()
            .map(day -> prepared.basis().days().get(new Day(day.getEpochDay())))
            .filter(Objects::nonNull)
            .mapToLong(day -> day.superseded().last())
            .sum();
    return prepared.repeats().get(put).keysHash()
        + jobs.get(put).info().options().source().hashCode()
        + (corrections << Integer.SIZE);
  }
}
