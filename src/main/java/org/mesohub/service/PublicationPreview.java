package org.mesohub.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.mesohub.api.Caller;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.Reach;
import org.mesohub.observation.Indoor;
import org.mesohub.observation.Wording;
import org.mesohub.proto.v1.Publication;
import org.mesohub.query.Selection;
import org.mesohub.retrieval.Blocking;
import org.mesohub.routing.Scope;

/** Lists what the publication of a network shows and withholds. Blocks. */
final class PublicationPreview {
  private static final long TIMEOUT_MS = 30_000;

  /** The text counts further labels. */
  private static final int LABELS_MAX = 40;

  private PublicationPreview() {}

  static Publication.Builder of(NodeApi federated, String network, boolean withholdsIndoor) {
    NodeApi node =
        federated
            .calledBy(Caller.ANYBODY)
            .reaching(new Reach(Scope.AUTO, Reach.NO_DEADLINE, action -> {}));
    Listed<StationInfo> listed =
        Blocking.await(
            node.listStations(Selection.ALL.withNetworks(Set.of(network))),
            TIMEOUT_MS,
            "the stations");
    var preview =
        Publication.newBuilder()
            .setNetwork(network)
            .setIndoorWithheld(withholdsIndoor)
            .setStations(listed.items().size())
            .setPositions(listed.items().stream().filter(one -> !one.latitude().isEmpty()).count())
            .setIncomplete(listed.peers().stream().anyMatch(PeerOutcome::isIncomplete));
    listed.items().stream()
        .flatMap(one -> one.variables().stream())
        .distinct()
        .map(PublicationPreview::variable)
        .sorted(Comparator.comparing(Publication.Variable::getLabel, String.CASE_INSENSITIVE_ORDER))
        .forEach(preview::addVariables);
    return preview.setText(text(preview));
  }

  private static Publication.Variable variable(String id) {
    return Publication.Variable.newBuilder()
        .setId(id)
        .setLabel(Wording.title(id))
        .setIndoor(Indoor.is(id))
        .build();
  }

  private static String text(Publication.Builder preview) {
    var lines = new ArrayList<String>();
    lines.add(
        String.format(
            Locale.ROOT,
            "public stations: %,d, with their names, notes and history; exact positions: %,d",
            preview.getStations(),
            preview.getPositions()));
    lines.add("public values: " + labels(preview, false));
    lines.add(
        "indoor sensors (%s): %s"
            .formatted(preview.getIndoorWithheld() ? "withheld" : "public", labels(preview, true)));
    if (preview.getIncomplete()) {
      lines.add("these lists are incomplete, because a cluster with its rows does not respond");
    }
    return String.join("\n", lines);
  }

  private static String labels(Publication.Builder preview, boolean indoor) {
    List<String> labels =
        preview.getVariablesList().stream()
            .filter(one -> one.getIndoor() == indoor)
            .map(Publication.Variable::getLabel)
            .toList();
    if (labels.isEmpty()) {
      return "none so far";
    }
    String more =
        labels.size() > LABELS_MAX ? " and " + (labels.size() - LABELS_MAX) + " more" : "";
    return labels.stream().limit(LABELS_MAX).collect(Collectors.joining(", ", "", more));
  }
}
