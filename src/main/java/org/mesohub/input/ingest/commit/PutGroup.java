package org.mesohub.input.ingest.commit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PutOptions;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;

/**
 * Chooses the queued puts that share a commit: small ones of one principal, with equal withdrawals
 * and distinct tokens. A commit has one version of a key, so puts of different origins must have
 * different keys. The puts of one principal and source keep their order. A file of a series joins
 * no such group, so that reverting the commits of a series undoes nothing else.
 */
public final class PutGroup {
  private record Feed(String principal, String source) {}

  /**
   * What decides the origins of a put's rows.
   *
   * @param byRow the put's own lookup, if its rows were read differently
   */
  private record Stamp(Origin origin, @Nullable Object byRow) {
    static Stamp of(PutJob job) {
      PutSource source = job.source();
      return new Stamp(source.origin(), source.byRow());
    }
  }

  private final PutJob first;
  private final int rowsMax;
  private final List<PutJob> jobs = new ArrayList<>();
  private final Set<PutOptions.Token> tokens = new HashSet<>();

  /** Feeds with a put that has to wait for a later commit. */
  private final Set<Feed> deferred = new HashSet<>();

  /** The keys of the first {@link #indexed} jobs; empty while all have one origin. */
  private final Map<RowKey, Stamp> keys = new HashMap<>();

  private int indexed;
  private long rows;
  private boolean open;

  public PutGroup(PutJob first, int rowsMax) {
    this.first = first;
    this.rowsMax = rowsMax;
    this.open =
        PutGroupCommit.isSmall(first)
            && !first.rows().withdrawals().replacesSource()
            && first.info().options().series() == null;
    add(first);
  }

  /** Whether a later put may still be admitted. */
  public boolean isOpen() {
    return open;
  }

  /** Whether the next put of the queue may be added to an open group; if not, it stays queued. */
  public boolean admits(PutJob job) {
    open = PutGroupCommit.isSmall(job) && rows + job.rows().rows() <= rowsMax;
    PutOptions options = job.info().options();
    var feed = new Feed(options.principal(), options.source());
    boolean admitted =
        open
            && options.series() == null
            && !deferred.contains(feed)
            && options.principal().equals(first.info().options().principal())
            && job.rows().withdrawals().equals(first.rows().withdrawals())
            && !tokens.contains(options.token())
            && keepsItsOrigin(job);
    if (!admitted) {
      deferred.add(feed);
    }
    return admitted;
  }

  private boolean keepsItsOrigin(PutJob job) {
    Stamp origin = Stamp.of(job);
    if (indexed == 0 && origin.equals(Stamp.of(first))) {
      return true;
    }
    for (; indexed < jobs.size(); indexed++) {
      Stamp own = Stamp.of(jobs.get(indexed));
      ObservationBatch batch = jobs.get(indexed).rows().inMemory();
      for (int row = 0; row < batch.rows(); row++) {
        keys.put(RowKey.of(batch, row), own);
      }
    }
    ObservationBatch batch = job.rows().inMemory();
    for (int row = 0; row < batch.rows(); row++) {
      if (!origin.equals(keys.getOrDefault(RowKey.of(batch, row), origin))) {
        return false;
      }
    }
    return true;
  }

  /** Adds a put that was admitted. */
  public void add(PutJob job) {
    jobs.add(job);
    rows += job.rows().rows();
    PutOptions.Token token = job.info().options().token();
    if (token != null) {
      tokens.add(token);
    }
  }

  /** Returns a live list of the group's puts, in queue order. */
  public List<PutJob> jobs() {
    return jobs;
  }

  /** Whether a put was not admitted. */
  public boolean hasDeferred() {
    return !deferred.isEmpty();
  }
}
