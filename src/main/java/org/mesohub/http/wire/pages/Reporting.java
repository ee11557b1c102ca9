package org.mesohub.http.wire.pages;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.segment.Origin;

/**
 * How promptly stations report: per network the delay between an observation and its arrival. Used
 * by one thread at a time.
 */
public final class Reporting {
  private final Map<String, List<Long>> delays = new TreeMap<>();

  /**
   * A network.
   *
   * @param stations with rows
   * @param lastMicros time of its latest row
   * @param medianSeconds of the delays of the latest row of each station; -1 when not known
   * @param slowSeconds which one in twenty exceeds; -1 when not known
   */
  public record Network(
      String id,
      String name,
      int stations,
      long lastMicros,
      long medianSeconds,
      long slowSeconds) {}

  /** Takes the latest row of stations, with their origins. */
  public void latest(AnswerBatch batch) {
    int[] origin = batch.origin();
    if (origin == null) {
      return;
    }
    for (int row = 0; row < batch.rows().rows(); row++) {
      Origin from = batch.origins().get(origin[row]);
      long delay = from.originTimeMicros() - batch.rows().timeMicros()[row];
      delays
          .computeIfAbsent(batch.rows().stationAt(row).network(), any -> new ArrayList<>())
          .add(Math.max(0, delay) / 1_000_000);
    }
  }

  /** The networks that have rows, the largest first. */
  public List<Network> networks(List<Site> sites) {
    Map<String, List<Site>> byNetwork = new LinkedHashMap<>();
    for (Site site : sites) {
      if (site.rows() > 0) {
        byNetwork.computeIfAbsent(site.key().network(), any -> new ArrayList<>()).add(site);
      }
    }
    var networks = new ArrayList<Network>();
    byNetwork.forEach((id, own) ->
        networks.add(
            new Network(
                id,
                own.get(0).networkName(),
                own.size(),
                own.stream().mapToLong(Site::lastMicros).max().orElse(0),
                quantile(delays.get(id), 0.5),
                quantile(delays.get(id), 0.95))));
    networks.sort(Comparator.comparingInt(Network::stations).reversed());
    return networks;
  }

  private static long quantile(@Nullable List<Long> seconds, double share) {
    if (seconds == null || seconds.isEmpty()) {
      return -1;
    }
    List<Long> sorted = seconds.stream().sorted().toList();
    return sorted.get(Math.min(sorted.size() - 1, (int) (share * sorted.size())));
  }
}
