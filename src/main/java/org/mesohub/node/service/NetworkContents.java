package org.mesohub.node.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.Caller;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.Reach;
import org.mesohub.api.routing.Scope;
import org.mesohub.observation.Sensitivity;
import org.mesohub.observation.Wording;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.proto.v1.Publication;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.scan.Selection;

/**
 * What a network has that a {@link Disclosure} decides on.
 *
 * @param attributes the names of the free attributes
 * @param isIncomplete whether a cluster with its rows does not respond
 */
public record NetworkContents(
    String network,
    List<StationInfo> stations,
    SortedSet<String> variables,
    SortedSet<String> attributes,
    boolean isIncomplete) {
  private static final long TIMEOUT_MS = 30_000;

  /** A text counts further names. */
  private static final int NAMES_MAX = 300;

  /** Includes what peers have, if the node reaches any. Blocks. */
  static NetworkContents of(NodeApi node, String network) {
    Listed<StationInfo> listed =
        Blocking.await(
            node.calledBy(Caller.ANYBODY)
                .reaching(new Reach(Scope.AUTO, Reach.NO_DEADLINE))
                .skippingDamage()
                .listStations(Selection.ALL.withNetworks(Set.of(network))),
            TIMEOUT_MS,
            "the stations");
    var variables = new TreeSet<String>();
    var attributes = new TreeSet<String>();
    for (StationInfo station : listed.items()) {
      station.variables().forEach(id -> variables.add(Sensitivity.measured(id)));
      station
          .history()
          .periods()
          .forEach(period -> attributes.addAll(period.attributes().keySet()));
    }
    attributes.removeIf(Disclosure.DEFAULT::showsAttribute);
    return new NetworkContents(
        network,
        listed.items(),
        variables,
        attributes,
        listed.peers().stream().anyMatch(PeerOutcome::isIncomplete));
  }

  public List<String> variables(Sensitivity kind) {
    return variables.stream().filter(id -> Sensitivity.of(id) == kind).toList();
  }

  public boolean hasPrivateNotes() {
    return stations.stream()
        .flatMap(one -> one.history().notes().stream())
        .anyMatch(note -> Disclosure.DEFAULT.edit(note).isEmpty());
  }

  /**
   * What is withheld, with a line for each kind; a name is one that {@code access show} accepts.
   */
  public List<String> withheld(Disclosure disclosure) {
    var lines = new ArrayList<String>();
    for (Sensitivity kind : Sensitivity.values()) {
      String label =
          switch (kind) {
            case WEATHER -> "weather variables";
            case INDOOR -> "indoor sensors";
            case UNKNOWN -> "columns of unknown meaning";
            case PRIVATE -> "private sensors";
          };
      addLine(lines, label, variables(kind).stream().filter(id -> !disclosure.shows(id)));
    }
    addLine(
        lines, "attributes", attributes.stream().filter(name -> !disclosure.showsAttribute(name)));
    return lines;
  }

  /** The first of the variables and attributes that are withheld, as people call them. */
  List<String> withheldTitles(Disclosure disclosure) {
    return Stream.concat(
            variables.stream()
                .filter(id -> !disclosure.shows(id))
                .map(id ->
                    Sensitivity.of(id) == Sensitivity.UNKNOWN
                        ? Wording.title(id)
                        : Wording.label(id).replace('_', ' ')),
            attributes.stream().filter(name -> !disclosure.showsAttribute(name)))
        .limit(NAMES_MAX)
        .toList();
  }

  private static void addLine(List<String> lines, String label, Stream<String> items) {
    List<String> names = items.toList();
    if (!names.isEmpty()) {
      String more = names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : "";
      lines.add(
          names.stream().limit(NAMES_MAX).collect(Collectors.joining(", ", label + ": ", more)));
    }
  }

  /** The next step for an owner who wants to show more. */
  String remedy() {
    return "to show one: mesohub access show %s NAME, or attribute:NAME; 'unknown' and 'indoor' name all of their kind"
        .formatted(network);
  }

  Publication.Builder publication(Disclosure disclosure) {
    var listing =
        Publication.newBuilder()
            .setNetwork(network)
            .setIndoorWithheld(!disclosure.indoor())
            .setStations(stations.size())
            .setPositions(stations.stream().filter(one -> !one.latitude().isEmpty()).count())
            .setIncomplete(isIncomplete);
    variables.stream()
        .map(id -> variable(id, disclosure))
        .sorted(Comparator.comparing(Publication.Variable::getLabel, String.CASE_INSENSITIVE_ORDER))
        .forEach(listing::addVariables);
    attributes.forEach(name ->
        listing.addAttributesBuilder().setName(name).setWithheld(!disclosure.showsAttribute(name)));
    return listing.setText(text(listing, disclosure));
  }

  private static Publication.Variable variable(String id, Disclosure disclosure) {
    Sensitivity kind = Sensitivity.of(id);
    return Publication.Variable.newBuilder()
        .setId(id)
        .setLabel(Wording.title(id))
        .setIndoor(kind == Sensitivity.INDOOR)
        .setUnknown(kind == Sensitivity.UNKNOWN)
        .setMarkedPrivate(kind == Sensitivity.PRIVATE)
        .setWithheld(!disclosure.shows(id))
        .build();
  }

  private String text(Publication.Builder listing, Disclosure disclosure) {
    var shown = new ArrayList<String>();
    shown.add(
        String.format(
            Locale.ROOT,
            "stations: %,d, with their names and history; exact positions: %,d",
            listing.getStations(),
            listing.getPositions()));
    addLine(shown, "values", variables.stream().filter(disclosure::shows));
    addLine(shown, "attributes", attributes.stream().filter(disclosure::showsAttribute));
    if (disclosure.indoor()) {
      shown.add("all indoor sensors, also those that are added later");
    }
    List<String> withheld = withheld(disclosure);
    var lines = new ArrayList<>(List.of("shown outside the organisation:"));
    shown.forEach(line -> lines.add("  " + line));
    lines.add("withheld:");
    withheld.forEach(line -> lines.add("  " + line));
    lines.add(
        "  notes and the reasons of edits, unless made with --public; further columns of unknown meaning");
    if (!withheld.isEmpty()) {
      lines.add(remedy());
    }
    if (isIncomplete) {
      lines.add("these lists are incomplete, because a cluster with its rows does not respond");
    }
    return String.join("\n", lines);
  }
}
