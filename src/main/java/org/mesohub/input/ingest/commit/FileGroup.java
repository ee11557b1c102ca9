package org.mesohub.input.ingest.commit;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PutOptions;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.input.ingest.commit.PutFootprint.Span;
import org.mesohub.observation.ConcatSize;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;

/**
 * Decides how many successive files share a commit. Their footprints are disjoint, so their order
 * does not matter and each can be reverted alone. They have the same columns or the same days,
 * because a result has all columns of the chunks of its days.
 */
public final class FileGroup {
  /** Keeps the days and shares of the commit within one log entry. */
  private static final int STATION_DAYS_MAX = 6 * PutFootprint.STATION_DAYS_MAX;

  /** Most rejects per group, since other puts wait while the committer stores them. */
  private static final int REJECTS_MAX = 8 * IngestLimits.REJECTS_KEPT_MAX;

  private final long weightMax;
  private final ConcatSize size = new ConcatSize();
  private final Set<PutOptions.Token> tokens = new HashSet<>();

  /** Per station, a map from the first to the last time of each span. */
  private final Map<StationKey, TreeMap<Long, Long>> spans = new HashMap<>();

  private @Nullable PutJob first;
  private boolean sameColumns = true;
  private boolean sameDays = true;
  private int stationDays;
  private int rejects;

  /**
   * @param weightMax limit of the {@link IngestLimits#weight} of all rows
   */
  public FileGroup(long weightMax) {
    this.weightMax = weightMax;
  }

  /** Adds the next file if it may join; the first always may. */
  public boolean add(PutJob job, PutFootprint footprint) {
    PutJob leader = first == null ? job : first;
    ObservationBatch rows = job.rows().inMemory();
    boolean columns = sameColumns && job.rows().columns().equals(leader.rows().columns());
    boolean days = sameDays && Objects.equals(job.info().span(), leader.info().span());
    PutOptions.Token token = job.info().options().token();
    int ownRejects = job.info().firstRejects().size();
    if (first != null
        && (!(columns || days)
            || !job.rows().withdrawals().equals(leader.rows().withdrawals())
            || tokens.contains(token)
            || stationDays + footprint.stationDays() > STATION_DAYS_MAX
            || rejects + ownRejects > REJECTS_MAX
            || IngestLimits.weight(size.rows() + rows.rows(), size.bytesWith(rows)) > weightMax
            || overlaps(footprint))) {
      return false;
    }
    first = leader;
    sameColumns = columns;
    sameDays = days;
    stationDays += footprint.stationDays();
    rejects += ownRejects;
    size.add(rows);
    if (token != null) {
      tokens.add(token);
    }
    footprint
        .spans()
        .forEach((station, span) ->
            spans
                .computeIfAbsent(station, added -> new TreeMap<>())
                .put(span.firstMicros(), span.lastMicros()));
    return true;
  }

  private boolean overlaps(PutFootprint footprint) {
    for (Map.Entry<StationKey, Span> own : footprint.spans().entrySet()) {
      TreeMap<Long, Long> others = spans.get(own.getKey());
      Map.Entry<Long, Long> before =
          others == null ? null : others.floorEntry(own.getValue().lastMicros());
      if (before != null && before.getValue() >= own.getValue().firstMicros()) {
        return true;
      }
    }
    return false;
  }
}
