package org.mesohub.storage.scan;

import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.station.Change;
import org.mesohub.storage.segment.Origin;

/** Collects the sources of the rows of a query result, for attribution. Thread-safe. */
public final class AnswerSources {
  /** Sources that an answer tells at most. */
  public static final int TOLD_MAX = 1_000;

  /** Networks that an answer tells at most, each counted once per cluster and licence. */
  public static final int NETWORKS_MAX = 2_000;

  /**
   * A source of rows.
   *
   * @param cluster where they were first acknowledged; empty for this cluster
   * @param source what the put named as its source
   * @param licence text or SPDX id; empty when not stated
   */
  public record Source(String cluster, String source, String licence)
      implements Comparable<Source> {
    private static final Comparator<Source> ORDER =
        Comparator.comparing(Source::cluster)
            .thenComparing(Source::source)
            .thenComparing(Source::licence);

    static Source of(Origin origin) {
      return new Source(origin.cluster(), origin.source(), origin.licence());
    }

    /** The empty cells that are put for estimates are no data, and so are not attributed. */
    public boolean isCredited() {
      return !source.equals(Change.Estimate.SOURCE);
    }

    @Override
    public int compareTo(Source other) {
      return ORDER.compare(this, other);
    }
  }

  /**
   * Networks with rows under a licence.
   *
   * @param cluster where they were first acknowledged; empty for this cluster
   * @param licence text or SPDX id; empty when not stated
   * @param networks ascending
   */
  public record Licensed(String cluster, String licence, List<String> networks) {}

  private record Terms(String cluster, String licence) {}

  private record Share(Terms terms, String network) {
    boolean covers(String otherNetwork, Source source) {
      return network.equals(otherNetwork)
          && terms.cluster.equals(source.cluster)
          && terms.licence.equals(source.licence);
    }
  }

  /** In order of arrival, which is usually close to the sorted one. */
  private final Set<Source> seen = new LinkedHashSet<>();

  private final Set<Share> shares = new HashSet<>();
  private @Nullable Share lastShare;
  private boolean more;

  /** Notes where rows come from. */
  public void add(Collection<Origin> origins) {
    noteSources(origins.stream().map(Source::of).filter(Source::isCredited).toList());
  }

  /** Credits all rows of a batch, by their sources or else by their origins. */
  public void add(AnswerBatch batch) {
    add(batch, row -> true);
  }

  /** Credits some rows of a batch. */
  public void add(AnswerBatch batch, IntPredicate returned) {
    ObservationBatch rows = batch.rows();
    RowSources sources = batch.sources();
    if (sources == null) {
      List<Origin> origins = batch.origins();
      if (batch.origin() == null) {
        add(origins);
        // Without a number for each row, networks can be assigned to one licence only.
        if (origins.isEmpty() || !origins.stream().allMatch(origins.get(0)::isLicensedLike)) {
          return;
        }
      }
      sources =
          batch.origin() == null
              ? RowSources.all(origins.get(0))
              : RowSources.ofVersions(origins, batch.origin(), rows.rows());
    }
    if (addsNothing(rows, sources)) {
      return;
    }
    int[] station = rows.station();
    var credited = new BitSet();
    int lastStation = -1;
    int lastSet = -1;
    String network = "";
    for (int row = 0; row < rows.rows(); row++) {
      int set = sources.indexOf(row);
      if ((station[row] == lastStation && set == lastSet) || !returned.test(row)) {
        continue;
      }
      if (station[row] != lastStation && !rows.stationAt(row).network().equals(network)) {
        network = rows.stationAt(row).network();
        credited.clear();
      }
      lastStation = station[row];
      lastSet = set;
      if (!credited.get(set)) {
        credited.set(set);
        add(network, sources.of(row));
      }
    }
  }

  /** Decided from the dictionaries alone, which spares a long result the pass over its rows. */
  private synchronized boolean addsNothing(ObservationBatch rows, RowSources sources) {
    Share share = lastShare;
    if (share == null || sources.sets().size() + rows.stations().size() > rows.rows()) {
      return false;
    }
    boolean overflowed = more && seen.size() >= TOLD_MAX;
    for (List<Source> set : sources.sets()) {
      for (Source source : set) {
        if (!share.covers(share.network, source) || !(overflowed || seen.contains(source))) {
          return false;
        }
      }
    }
    return rows.stations().stream()
        .allMatch(station -> shares.contains(new Share(share.terms, station.network())));
  }

  /** Credits one row of a network. */
  public synchronized void add(String network, List<Source> sources) {
    for (Source source : sources) {
      if (!source.isCredited()) {
        continue;
      }
      if (!more || seen.size() < TOLD_MAX) {
        more |= !addBounded(source, seen, TOLD_MAX);
      }
      if (lastShare == null || !lastShare.covers(network, source)) {
        lastShare = new Share(new Terms(source.cluster(), source.licence()), network);
        more |= !addBounded(lastShare, shares, NETWORKS_MAX);
      }
    }
  }

  /**
   * Notes what another cluster tells of its answer.
   *
   * @param hasMore whether there is more that it did not tell
   */
  public synchronized void include(
      Collection<Source> told, Collection<Licensed> licences, boolean hasMore) {
    noteSources(told);
    for (Licensed licensed : licences) {
      var terms = new Terms(licensed.cluster(), licensed.licence());
      for (String network : licensed.networks()) {
        more |= !addBounded(new Share(terms, network), shares, NETWORKS_MAX);
      }
    }
    more |= hasMore;
  }

  /** Notes what another answer has read. */
  public void include(AnswerSources other) {
    include(other.list(), other.licences(), other.hasMore());
  }

  private synchronized void noteSources(Collection<Source> sources) {
    for (Source source : sources) {
      more |= !addBounded(source, seen, TOLD_MAX);
    }
  }

  /** Adds up to a size; false when the element was left out. */
  private static <T> boolean addBounded(T element, Set<T> into, int most) {
    if (into.size() >= most) {
      return into.contains(element);
    }
    into.add(element);
    return true;
  }

  /** What has been read so far, in order. */
  public synchronized List<Source> list() {
    return seen.stream().sorted().toList();
  }

  /** Each cluster and licence once, in order. */
  public synchronized List<Licensed> licences() {
    var networks =
        new TreeMap<Terms, TreeSet<String>>(
            Comparator.comparing(Terms::cluster).thenComparing(Terms::licence));
    for (Share share : shares) {
      networks.computeIfAbsent(share.terms(), terms -> new TreeSet<>()).add(share.network());
    }
    return networks.entrySet().stream()
        .map(e ->
            new Licensed(e.getKey().cluster(), e.getKey().licence(), List.copyOf(e.getValue())))
        .toList();
  }

  /** Whether something was read that {@link #list} or {@link #licences} does not tell. */
  public synchronized boolean hasMore() {
    return more;
  }
}
