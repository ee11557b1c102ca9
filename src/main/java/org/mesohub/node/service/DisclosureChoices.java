package org.mesohub.node.service;

import static org.mesohub.api.ApiException.invalid;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.NodeApi;
import org.mesohub.api.settings.Settings;
import org.mesohub.api.settings.StoredDisclosures;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.grpc.Principal;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.proto.v1.DiscloseRequest;
import org.mesohub.proto.v1.Publication;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.scan.Selection;

/**
 * Chooses what networks show outside the organisation. Blocks; call it on the leader.
 *
 * @param federated lists the stations of partners too
 * @param onReview receives the names of a network whose choices an administrator has seen
 */
public record DisclosureChoices(
    Settings settings,
    CatalogueLog catalogue,
    AccessList access,
    NodeApi federated,
    Supplier<String> awaitMembers,
    Consumer<Predicate<String>> onReview) {
  private static final long TIMEOUT_MS = 30_000;

  public void addTo(SettingsCalls calls) {
    calls.add("Disclose", DiscloseRequest.parser(), (admin, request) -> disclose(request));
  }

  private Publication disclose(DiscloseRequest request) {
    request.getShowList().stream()
        .filter(Set.copyOf(request.getWithholdList())::contains)
        .findFirst()
        .ifPresent(both -> {
          throw invalid("'" + both + "' is both shown and withheld: name it once");
        });
    NetworkContents contents = contents(known(request.getNetwork()));
    String network = contents.network();
    var items = new DisclosureItems(contents, heading -> variablesOf(heading, network));
    String unconfirmed = "";
    if (request.getShowCount() + request.getWithholdCount() > 0) {
      update(
          network,
          before -> {
            Disclosure next = before;
            for (String item : request.getShowList()) {
              next = items.change(next, item, true);
            }
            for (String item : request.getWithholdList()) {
              next = items.change(next, item, false);
            }
            return next;
          });
      unconfirmed = awaitMembers.get();
    }
    onReview.accept(name -> storedName(name).equals(network));
    Publication.Builder listing =
        contents.publication(inForce(network)).setAlreadyPublic(isPublic(network));
    return listing.setText(listing.getText() + unconfirmed).build();
  }

  private List<String> variablesOf(String heading, String network) {
    return Blocking.await(
        access.local().edits().variablesOf(heading, network::equals),
        TIMEOUT_MS,
        "the sensor records");
  }

  public NetworkContents contents(String network) {
    return NetworkContents.of(federated, network);
  }

  /** What readers outside the organisation get of a network now. */
  Disclosure inForce(String network) {
    return access.federation().shares().chosen().of(network);
  }

  boolean isPublic(String network) {
    Principal visitor = access.principals().visitor();
    return visitor.scope().publicOnly() && visitor.scope().permits(network);
  }

  /** The names under which choices for a network are stored. */
  public List<String> records(String network) {
    return settings.all(StoredDisclosures.KIND).keySet().stream()
        .filter(name -> storedName(name).equals(network))
        .toList();
  }

  /** Changes the choices for a network, and stores them under its present name. */
  public void update(String network, UnaryOperator<Disclosure> change) {
    List<String> former = records(network).stream().filter(name -> !name.equals(network)).toList();
    Disclosure inherited =
        former.stream()
            .findFirst()
            .map(settings.all(StoredDisclosures.KIND)::get)
            .map(StoredDisclosures::read)
            .orElse(Disclosure.DEFAULT);
    settings.update(
        StoredDisclosures.KIND,
        network,
        stored ->
            StoredDisclosures.write(
                network,
                change.apply(stored == null ? inherited : StoredDisclosures.read(stored))));
    former.forEach(name -> settings.update(StoredDisclosures.KIND, name, stored -> null));
  }

  /**
   * The stored name of a network; fails as INVALID unless it has stations or a partner shares it.
   */
  String known(String name) {
    String network = storedName(name);
    Stream<String> known =
        access.federation().shares().isForeign(network)
            ? access.federation().announced().stream().map(AnnouncedNetwork::network)
            : access.stored();
    if (known.noneMatch(network::equals)) {
      throw invalid(
          "'%s' is not an own network with stations, nor one that a partner shares, as NETWORK@CLUSTER: check its name"
              .formatted(network));
    }
    return network;
  }

  public String storedName(String name) {
    Selection named = Selection.ALL.withNetworks(Set.of(name));
    return access.local().canonical(named).networks().iterator().next();
  }
}
