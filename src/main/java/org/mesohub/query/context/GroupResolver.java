package org.mesohub.query.context;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.Suggestions;

/**
 * Replaces the groups of a selection with their stations, so that neither reads nor peers need to
 * know groups. It lists stations as the caller, who therefore selects only by what it may see.
 */
final class GroupResolver {
  /** Stands for an empty group, since an empty list would select all stations. */
  static final List<StationSelector> NOBODY = List.of(new StationSelector("", "(empty group)"));

  /** The groups that get a notice, whose suggestions take a comparison with all values. */
  private static final int EXPLAINED_MAX = 5;

  private static final int COMPARED_MAX = 100;

  private GroupResolver() {}

  static Future<Selected> resolve(ReadContext context, Selected named, long asOfCommit) {
    Groups groups = named.asked().groups();
    if (groups.isEmpty()) {
      return Future.succeededFuture(named);
    }
    Selection rest = named.selection().withGroups(Groups.NONE);
    return context
        .attributes(rest, asOfCommit)
        .compose(all ->
            Vertx.currentContext()
                .executeBlocking(
                    () -> {
                      List<StationSelector> members =
                          all.entrySet().stream()
                              .filter(one -> groups.matches(one.getValue()))
                              .map(one ->
                                  new StationSelector(
                                      one.getKey().network(), one.getKey().station()))
                              .toList();
                      context.notices().addAll(warnings(groups, all.values(), members.isEmpty()));
                      return new Selected(
                          rest.withStations(members.isEmpty() ? NOBODY : members),
                          named.ownIds(),
                          named.stations(),
                          named.namesPartners());
                    },
                    false));
  }

  private static List<Notice> warnings(
      Groups groups, Collection<Map<String, String>> stations, boolean selectsNone) {
    Set<List<String>> present =
        stations.stream()
            .flatMap(one -> one.entrySet().stream())
            .filter(one -> groups.wanted().containsKey(one.getKey()))
            .map(one -> List.of(one.getKey(), Groups.fold(one.getValue())))
            .collect(Collectors.toSet());
    List<Notice> unknown =
        groups.texts().stream()
            .filter(text -> !present.contains(Groups.split(text)))
            .limit(EXPLAINED_MAX)
            .map(text -> ReadCode.EMPTY_GROUP.of(text, hint(Groups.split(text), stations)))
            .toList();
    return unknown.isEmpty() && selectsNone
        ? List.of(ReadCode.EMPTY_GROUP.of("all of " + groups, "leave out one of them"))
        : unknown;
  }

  private static String hint(List<String> group, Collection<Map<String, String>> stations) {
    String name = group.get(0);
    List<String> values =
        stations.stream().flatMap(one -> Stream.ofNullable(one.get(name))).distinct().toList();
    if (!values.isEmpty()) {
      return "the nearest values are " + nearest(group.get(1), values);
    }
    List<String> names =
        stations.stream().flatMap(one -> one.keySet().stream()).distinct().toList();
    return names.isEmpty()
        ? "they have no attributes that you may see"
        : "the nearest attributes are " + nearest(name, names);
  }

  private static String nearest(String text, List<String> known) {
    String compared = text.substring(0, Math.min(text.length(), COMPARED_MAX));
    return String.join(", ", Suggestions.nearest(compared, known));
  }
}
