package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ConcatSize;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.scan.result.ResultBatches;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * The versions that a span of commits has brought to a day and that still exist, in key order, as
 * another cluster is to store them: each names the cluster it is from. Pulled by one thread, which
 * may block on storage.
 */
public final class CommittedRows implements AutoCloseable {
  /** Batches of narrow rows have at least so many, but for the last, and at most a block more. */
  public static final int ROWS_MIN = 24_576;

  /**
   * Which versions.
   *
   * @param after commits after this one
   * @param upTo commits up to this one, included
   * @param networks whether a network is wanted
   * @param from name of this cluster
   * @param to name of the cluster that is to have them: those it brought itself are left out
   */
  public record Span(long after, long upTo, Predicate<String> networks, String from, String to) {}

  /** Cells of a batch that is not narrow. */
  private static final int CELLS_MAX = 1 << 20;

  private final Span span;
  private final VersionCursor versions;
  private final UnaryOperator<VersionBatch> disclose;

  /** The rows that did not fit into the last batch. */
  private @Nullable AnswerBatch carried;

  /** The same with only the cells that the other cluster may have. */
  public CommittedRows(
      QueryEngine engine, CatalogueState at, Day day, Span span, DisclosedVersions disclosed) {
    this.span = span;
    this.disclose =
        batch -> disclosed.of(batch, span.after, engine.rank(), at.retention().journal());
    DayEntry entry = at.days().get(day);
    // A reference that compaction has made has the newest commit of those that it took the place
    // of.
    List<RunRef> runs =
        entry == null
            ? List.of()
            : entry.runs().stream().filter(run -> run.commit() > span.after).toList();
    this.versions = engine.existing(at, engine.versions(runs, day.range()));
  }

  /** The next rows, stamped; null at the end. */
  public @Nullable AnswerBatch next() {
    var parts = new ArrayList<AnswerBatch>();
    var size = new ConcatSize();
    while (size.rows() < ROWS_MIN) {
      AnswerBatch part = carried == null ? nextWanted() : carried;
      carried = null;
      if (part == null) {
        break;
      }
      if (!size.fits(part.rows(), CELLS_MAX)) {
        carried = part;
        break;
      }
      parts.add(part);
      size.add(part.rows());
    }
    return parts.isEmpty() ? null : parts.size() == 1 ? parts.get(0) : ResultBatches.concat(parts);
  }

  private @Nullable AnswerBatch nextWanted() {
    for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
      AnswerBatch wanted = wanted(batch);
      if (wanted != null) {
        return wanted;
      }
    }
    return null;
  }

  private @Nullable AnswerBatch wanted(VersionBatch batch) {
    List<Origin> origins = batch.origins();
    var wantedOrigin = new boolean[origins.size()];
    for (int i = 0; i < wantedOrigin.length; i++) {
      Origin origin = origins.get(i);
      wantedOrigin[i] =
          origin.commit() > span.after
              && origin.commit() <= span.upTo
              && !cluster(origin).equals(span.to);
    }
    ObservationBatch rows = batch.rows();
    List<StationKey> stations = rows.stations();
    var wantedStation = new boolean[stations.size()];
    for (int i = 0; i < wantedStation.length; i++) {
      wantedStation[i] = span.networks.test(stations.get(i).network());
    }
    var picks = new int[rows.rows()];
    int count = 0;
    for (int row = 0; row < picks.length; row++) {
      if (wantedOrigin[batch.origin()[row]] && wantedStation[rows.station()[row]]) {
        picks[count++] = row;
      }
    }
    if (count == 0) {
      return null;
    }
    VersionBatch disclosed = disclose.apply(batch);
    List<Origin> named =
        disclosed.origins().stream()
            .map(one ->
                one.stamped(Origin.OWN, cluster(one), one.originCommit(), one.originTimeMicros()))
            .toList();
    // A chunk also names the stations and columns of networks that the receiver must not see.
    var all = new AnswerBatch(disclosed.rows(), null, named, batch.origin());
    AnswerBatch some = all.gather(Arrays.copyOf(picks, count));
    return new AnswerBatch(Batches.withoutEmptyColumns(some.rows()), null, named, some.origin())
        .compact();
  }

  private String cluster(Origin origin) {
    return origin.cluster().isEmpty() ? span.from : origin.cluster();
  }

  @Override
  public void close() {
    versions.close();
  }
}
