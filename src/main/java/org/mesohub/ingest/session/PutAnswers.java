package org.mesohub.ingest.session;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOptions;
import org.mesohub.format.Answers;
import org.mesohub.format.ColumnWriters;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.Recall;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.MappingLine;
import org.mesohub.ingest.buffer.PutCollector;
import org.mesohub.notice.Notice;
import org.mesohub.notice.PutCode;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.v1.RememberedAnswer;
import org.mesohub.retrieval.ApiErrors;
import org.mesohub.settings.AnswerLines;
import org.mesohub.settings.RememberedAnswers;

/**
 * Gives a put the remembered answers within its scope, and stores its own. One thread at a time.
 */
@Internal
public final class PutAnswers {
  private static final int TABLES_MAX = 100;

  private record Table(String network, List<String> headings) {}

  private final RememberedAnswers store;
  private final PutOptions options;
  private final PutCollector collector;
  private final UnaryOperator<StationKey> currentId;

  /** With the contradictions that are confirmed for each. */
  private final Map<Table, Set<String>> tables = new LinkedHashMap<>();

  private @Nullable TableRecall current;

  public PutAnswers(
      RememberedAnswers store,
      PutOptions options,
      PutCollector collector,
      UnaryOperator<StationKey> currentId) {
    this.currentId = currentId;
    this.store = store;
    this.options = options;
    this.collector = collector;
  }

  /** The put's view of the node's answers. */
  public Answers within(Answers all) {
    NetworkScope scope = options.scope();
    return all.withLines(
            (network, headings) -> store.permits(scope, network) ? lines(network, headings) : "")
        .withStored(
            (of, column) -> store.permits(scope, of.network()) && all.stored().test(of, column))
        .withRecall(
            headings ->
                current != null && current.headings().equals(headings) ? current : Recall.NONE)
        .withWriters(
            network ->
                store.permits(scope, network) && !options.dryRun()
                    ? all.writers().apply(network)
                    : new ColumnWriters());
  }

  private String lines(String network, List<String> headings) {
    RememberedAnswer answer = store.find(network, headings).orElse(null);
    if (answer == null && headings.isEmpty()) {
      return store.lines(network, headings);
    }
    String used = answer == null ? "" : applicable(answer, headings);
    if (headings.size() > 1) {
      Set<String> confirmed =
          new LinkedHashSet<>(answer == null ? List.of() : answer.getConfirmedList());
      if (options.answering().remember() && tables.size() <= TABLES_MAX) {
        tables.put(new Table(network, List.copyOf(headings)), confirmed);
      }
      List<RememberedAnswer> others =
          store.list(NetworkScope.ALL, network).stream()
              .filter(one -> !network.isEmpty() && one.getHeadingsCount() > 1)
              .filter(one -> answer == null || !one.getId().equals(answer.getId()))
              .toList();
      current = new TableRecall(headings, used, stated(headings), confirmed, others);
    }
    return used;
  }

  private String applicable(RememberedAnswer answer, List<String> headings) {
    List<String> lines = new ArrayList<>(answer.getLinesList());
    Map<String, String> zones = zonesOfStation(answer);
    String zone = zones.get(options.hints().settings().station());
    // Stations that were joined may disagree.
    if (zone == null && Set.copyOf(zones.values()).size() == 1) {
      zone = zones.values().iterator().next();
    }
    if (zone != null) {
      lines.add("zone : " + zone);
    }
    // Readers of senders have mappings of their own form, and rank them above a field's answer.
    for (String own : headings.size() == 1 ? List.<String>of() : stated(headings)) {
      lines = AnswerLines.unaffected(lines, own, headings);
    }
    for (String line : answer.getLinesList()) {
      if (line.matches("(?i)scale\\s.*")
          && !lines.contains(line)
          && stated(headings).stream().flatMap(String::lines).noneMatch(line::equals)) {
        collector.warn(
            "the remembered '%s' was not applied, because the put has its own line for that column; add it if it still holds"
                .formatted(line));
      }
    }
    if (!lines.isEmpty()) {
      collector.note(PutCode.ANSWER_USED.of(answer.getId()));
    }
    return String.join("\n", lines);
  }

  /** The remembered zones of the put's station, by its current and former ids. */
  private Map<String, String> zonesOfStation(RememberedAnswer answer) {
    String station = options.hints().settings().station();
    Function<String, StationKey> resolve =
        id -> currentId.apply(new StationKey(answer.getNetwork(), id));
    var zones = new HashMap<>(answer.getZonesMap());
    zones
        .keySet()
        .removeIf(id -> station.isEmpty() || !resolve.apply(id).equals(resolve.apply(station)));
    return zones;
  }

  /** What the put says about a table, as mappings in rising precedence. */
  private List<String> stated(List<String> headings) {
    ReadSettings settings = options.hints().settings();
    ZoneId zone = options.hints().zone();
    String mapping = options.hints().mapping();
    return List.of(
        options.answering().given().getOrDefault(headings, ""),
        mapping.isEmpty() || ColumnMapping.parse(mapping).describesColumns() ? "" : mapping,
        settings.timeFormat().isEmpty() ? "" : "timeFormat : " + settings.timeFormat(),
        settings.decimal().isEmpty() ? "" : "decimal : " + settings.decimal(),
        zone == null ? "" : "zone : " + zone.getId());
  }

  /**
   * Stores the answers of a committed put, and adds the result to its findings. Blocks.
   *
   * @param networks those that the put had rows of
   */
  PutFindings remember(Set<String> networks, PutFindings findings) {
    if (tables.size() > TABLES_MAX) {
      return findings.with(
          Notice.warning(
              "nothing was remembered: the input has over %d kinds of table; put it in parts"
                  .formatted(TABLES_MAX)));
    }
    tables
        .keySet()
        .removeIf(
            one -> networks.isEmpty() || !store.permits(NetworkScope.of(networks), one.network));
    if (tables.isEmpty()) {
      return findings.with(PutCode.NOTHING_TO_REMEMBER.of());
    }
    for (Table table : tables.keySet()) {
      try {
        findings = remember(table, findings);
      } catch (RuntimeException e) {
        findings =
            findings.with(
                Notice.warning(
                    "the rows are stored, but their answers could not be remembered: "
                        + ApiErrors.toApi(e).getMessage()));
      }
    }
    return findings;
  }

  private PutFindings remember(Table table, PutFindings findings) {
    List<String> all = collector.answers().getOrDefault(table.headings, "").lines().toList();
    for (String own : stated(table.headings)) {
      all = AnswerLines.merged(all, own, table.headings);
    }
    String station = options.hints().settings().station();
    Map<String, String> zones = Map.of();
    boolean isZoneComplete =
        all.stream().noneMatch(line -> line.matches("(?i)(clock|zone before).*"));
    var kept = new ArrayList<String>();
    for (MappingLine line : AnswerLines.of(String.join("\n", all))) {
      if (AnswerLines.isReusable(line)) {
        kept.add(line.text());
      } else if (line.key().equals("zone") && !station.isEmpty() && isZoneComplete) {
        zones = Map.of(station, line.text().split("[:=]", 2)[1].strip());
      } else {
        findings = findings.with(PutCode.LINE_NOT_REMEMBERED.of(line.text()));
      }
    }
    if (kept.isEmpty() && zones.isEmpty()) {
      return findings.with(Notice.note("the put had no new answers to remember"));
    }
    var replaced = new ArrayList<>(store.lines(table.network, table.headings).lines().toList());
    String id =
        store.add(
            table.network,
            table.headings,
            String.join("\n", kept),
            zones,
            tables.getOrDefault(table, Set.of()));
    replaced.removeAll(store.lines(table.network, table.headings).lines().toList());
    if (!replaced.isEmpty()) {
      findings = findings.with(PutCode.ANSWER_REPLACED.of(id, String.join("' and '", replaced)));
    }
    return findings.with(
        Notice.note(
            "remembered as answer %s for these headings in network '%s'%s"
                .formatted(
                    id,
                    table.network,
                    zones.isEmpty() ? "" : "; the zone only with --station " + station)));
  }
}
