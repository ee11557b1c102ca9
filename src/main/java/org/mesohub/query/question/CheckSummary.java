package org.mesohub.query.question;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Code;
import org.mesohub.observation.notice.FindingCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.notice.Severity;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.weather.check.Check;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.check.Unchecked;

/** Finishes a check from the results of its stations. */
final class CheckSummary {
  private static final int NAMED_MAX = 3;

  /** What a check had to do without. */
  private static final Set<Code> WARNINGS =
      Set.of(ReadCode.NO_NEIGHBOURS, ReadCode.OWNER_DID_NOT_ANSWER, ReadCode.UNADJUSTABLE);

  /** The notices of results that are part of the summary. */
  private static final Set<Code> NOTES =
      Set.of(ReadCode.DISMISSED_FINDINGS, FindingCode.LIMIT_NOT_APPLIED);

  private CheckSummary() {}

  /** Leaves all its notices in the context too. */
  static Future<CheckQuery.Result> finish(
      ReadContext context, CheckQuery request, StationResults results) {
    Notices all = context.notices();
    List<Notice> warnings =
        among(Stream.concat(all.own().stream(), results.notices.stream()), WARNINGS);
    var notices = new ArrayList<>(among(results.notices.stream(), NOTES));
    notices.addAll(summary(results));
    return explanation(context, request, results)
        .map(reasons -> {
          notices.addAll(reasons);
          all.addAll(warnings);
          all.addAll(notices);
          return new CheckQuery.Result(
              results.events,
              results.unchecked,
              notices,
              warnings,
              results.failures,
              results.sources,
              all.with(results.peers));
        });
  }

  private static List<Notice> among(Stream<Notice> notices, Set<Code> codes) {
    return notices.filter(one -> codes.contains(one.code())).distinct().toList();
  }

  private static Future<List<Notice>> explanation(
      ReadContext context, CheckQuery request, StationResults results) {
    if (!results.failures.isEmpty() || !context.notices().isComplete()) {
      return Future.succeededFuture(List.of());
    }
    var keys = results.reporting.stream().map(StationKey::toString).collect(Collectors.toSet());
    var read = new ResultSummary(keys.size(), keys, results.variables, "");
    return new MissingData(context, request.rows(), false, read, request.zone()).explain();
  }

  /** The count of rows is omitted if it is 0. */
  private static List<Notice> summary(StationResults results) {
    Map<StationKey, Long> tested = results.testedRows;
    List<Finding> causes = results.events.stream().map(Event::cause).toList();
    long rows = tested.values().stream().mapToLong(Long::longValue).sum();
    var lines = new ArrayList<String>();
    String scope = rows == 0 ? "" : " in " + count(rows, "row");
    if (!causes.isEmpty()) {
      Map<Check, Long> byCheck =
          causes.stream()
              .collect(Collectors.groupingBy(Finding::check, TreeMap::new, Collectors.counting()));
      lines.add(
          "%s at %s%s: %s"
              .formatted(
                  count(causes.size(), "finding"),
                  count(causes.stream().map(Finding::station).distinct().count(), "station"),
                  scope,
                  byCheck.entrySet().stream()
                      .map(one -> one.getKey() + " " + one.getValue())
                      .collect(Collectors.joining(", "))));
    } else if (rows > 0) {
      lines.add("no findings" + scope);
    }
    List<StationKey> idle =
        tested.keySet().stream().filter(one -> tested.getOrDefault(one, 0L) == 0).toList();
    var notices = new ArrayList<Notice>();
    lines.forEach(line -> notices.add(Notice.plain(Severity.NOTE, line)));
    if (!idle.isEmpty()) {
      notices.add(ReadCode.NOTHING_TO_CHECK.of(names(idle)));
    }
    var groups = new TreeMap<Check, Map<Unchecked.Reason, List<Unchecked>>>();
    for (Unchecked values : results.unchecked) {
      groups
          .computeIfAbsent(values.check(), absent -> new TreeMap<>())
          .computeIfAbsent(values.reason(), absent -> new ArrayList<>())
          .add(values);
    }
    groups
        .values()
        .forEach(byReason -> byReason.values().forEach(group -> notices.add(notChecked(group))));
    return notices;
  }

  private static Notice notChecked(List<Unchecked> group) {
    Unchecked first = group.get(0);
    List<StationKey> stations = group.stream().map(Unchecked::station).distinct().toList();
    String noun =
        first.check() == Check.DRY_GAUGE || first.check() == Check.WET_GAUGE ? "day" : "value";
    return ReadCode.NOT_CHECKED.of(
        first.check(),
        first.reason(),
        count(group.stream().mapToLong(Unchecked::rows).sum(), noun),
        names(stations));
  }

  private static Argument names(List<StationKey> stations) {
    return Argument.of(stations.size() > NAMED_MAX ? count(stations.size(), "station") : stations);
  }

  private static String count(long number, String noun) {
    return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
  }
}
