package org.mesohub.input.ingest;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.query.local.NetworkSpellings;
import org.mesohub.storage.catalog.CatalogueState;

/**
 * Warns the sender of a put when its network differs only by letter case from that of other rows.
 * Rows keep their spelling, as deletions, owners and sharing policies name it exactly. Thread-safe.
 */
final class SpellingCheck {
  private static final int MESSAGES_MAX = 20;

  private final Supplier<CatalogueState> catalogue;

  /**
   * The networks with stored rows. May be stale; reloaded only when a put has a network that it
   * lacks.
   */
  private volatile NetworkSpellings stored = new NetworkSpellings(List.of());

  /** The new networks of each put that is being committed. */
  private final Map<String, List<String>> pending = new HashMap<>();

  SpellingCheck(Supplier<CatalogueState> catalogue) {
    this.catalogue = catalogue;
  }

  /** Commits rows, with a warning for each network that is new in this spelling only. */
  CompletableFuture<PutOutcome> commitRows(
      PutInfo info, Set<String> networks, Function<PutInfo, CompletableFuture<PutOutcome>> commit) {
    if (networks.stream().allMatch(stored::contains)) {
      return commit.apply(info);
    }
    var others = new HashSet<>(networks);
    synchronized (pending) {
      pending.values().forEach(others::addAll);
      if (!info.options().dryRun()) {
        pending.put(info.putId(), List.copyOf(networks));
      }
    }
    CompletableFuture<PutOutcome> outcome = CompletableFuture.completedFuture(null);
    try {
      outcome = commit.apply(with(info, warnings(networks, others)));
      return outcome;
    } finally {
      outcome.whenComplete((done, failure) -> removePending(info.putId()));
    }
  }

  /** Whether all networks have rows in this spelling, so that there is nothing to warn of. */
  boolean areStored(Set<String> networks) {
    if (!networks.stream().allMatch(stored::contains)) {
      stored = NetworkSpellings.ofRows(catalogue.get());
    }
    return networks.stream().allMatch(stored::contains);
  }

  private void removePending(String putId) {
    synchronized (pending) {
      pending.remove(putId);
    }
  }

  private List<Notice> warnings(Set<String> networks, Set<String> uncommitted) {
    NetworkSpellings rows = NetworkSpellings.ofRows(catalogue.get());
    stored = rows;
    var concurrent = new NetworkSpellings(uncommitted);
    var warnings = new ArrayList<Notice>();
    for (String network : networks.stream().filter(n -> !rows.contains(n)).sorted().toList()) {
      (rows.of(network).isEmpty() ? concurrent : rows)
          .of(network).stream()
              .filter(other -> !other.equals(network))
              .findFirst()
              .ifPresent(
                  other -> warnings.add(ChangeCode.NETWORK_DIFFERS_BY_CASE.of(network, other)));
    }
    return warnings;
  }

  /** Adds a note for each network of a station list whose rows have another spelling. */
  PutInfo noteList(PutInfo info, Collection<String> networks) {
    NetworkSpellings rows = NetworkSpellings.ofRows(catalogue.get());
    List<Notice> notes =
        networks.stream()
            .distinct()
            .filter(network -> !rows.contains(network) && !rows.of(network).isEmpty())
            .map(network ->
                "network '%s' matches the rows of '%s'; select them by that spelling"
                    .formatted(network, rows.of(network).get(0)))
            .map(Notice::note)
            .toList();
    return with(info, notes);
  }

  private static PutInfo with(PutInfo info, List<Notice> notices) {
    return info.with(notices.stream().limit(MESSAGES_MAX).toList());
  }
}
