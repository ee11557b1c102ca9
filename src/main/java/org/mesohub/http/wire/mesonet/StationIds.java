package org.mesohub.http.wire.mesonet;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;

/**
 * Assigns the {@code STID}s of one response. Clients join on them, but station ids are unique only
 * within a network, so an id that selected stations share is qualified: {@code 153/WBB}. A
 * partner's namesake does not change the id of an own station.
 */
final class StationIds {
  /** Network ids that survive in a {@code stid} list; others are written as their number. */
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_.@-]+");

  private final Choice requested;
  private final Set<String> shared = new HashSet<>();
  private final Set<String> sharedAmongOwn = new HashSet<>();
  private final Set<String> assigned = new HashSet<>();

  StationIds(MesonetRequest request, List<Found> selected) {
    requested = request.filter().stations();
    var seen = new HashSet<String>();
    var seenOwn = new HashSet<String>();
    for (Found one : selected) {
      StationKey key = one.site().key();
      if (!request.mayReturn(one.site())) {
        continue;
      }
      if (!seen.add(key.station())) {
        shared.add(key.station());
      }
      if (isOwn(key) && !seenOwn.add(key.station())) {
        sharedAmongOwn.add(key.station());
      }
    }
  }

  private static boolean isOwn(StationKey key) {
    return !QualifiedName.isQualified(key.network());
  }

  /** Every name that selects a station: each of its ids, also with its network's id and number. */
  static String[] names(Site site) {
    return site.formerIds().isEmpty()
        ? names(site.key())
        : site.keys().flatMap(key -> Stream.of(names(key))).toArray(String[]::new);
  }

  static String[] names(StationKey key) {
    return new String[] {key.station(), key.toString(), byNumber(key)};
  }

  /** Call once per station. The result is unique even for a station that was not foreseen. */
  String assign(Site site) {
    StationKey key = site.key();
    if (!needsNetwork(site) && assigned.add(key.station())) {
      return key.station();
    }
    return PLAIN.matcher(key.network()).matches() ? key.toString() : byNumber(key);
  }

  /** An id with a slash could be mistaken for a qualified one. */
  private boolean needsNetwork(Site site) {
    StationKey key = site.key();
    return (isOwn(key) ? sharedAmongOwn : shared).contains(key.station())
        || key.station().contains("/")
        || (!requested.wanted().isEmpty()
            && site.keys().noneMatch(id -> requested.wanted().contains(Choice.fold(id.station()))));
  }

  private static String byNumber(StationKey key) {
    return ApiIds.network(key.network()) + "/" + key.station();
  }
}
