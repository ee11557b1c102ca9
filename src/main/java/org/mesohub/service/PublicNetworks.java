package org.mesohub.service;

import static org.mesohub.api.ApiException.invalid;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.catalog.Snapshots;
import org.mesohub.grpc.Principal;
import org.mesohub.notice.Notice;
import org.mesohub.proto.internal.v1.NameSetting;
import org.mesohub.proto.v1.Publication;
import org.mesohub.proto.v1.PublishRequest;
import org.mesohub.proto.v1.PublishRequest.Indoor;
import org.mesohub.query.Selection;
import org.mesohub.routing.Ticket;
import org.mesohub.settings.Settings;
import org.mesohub.settings.StoredAccess;

/**
 * Makes single networks readable without a token, with or without their indoor sensors, and private
 * again. Blocks.
 *
 * @param federated lists the stations of partners too
 */
@Internal(shared = true)
public record PublicNetworks(
    Settings settings, AccessList access, NodeApi federated, Supplier<String> awaitMembers) {
  private static final List<Settings.Kind<NameSetting>> KINDS =
      List.of(
          StoredAccess.PUBLISHED,
          StoredAccess.PAUSED_PUBLISHED,
          StoredAccess.OUTDOOR,
          StoredAccess.PAUSED_OUTDOOR);

  public void addTo(SettingsCalls calls) {
    calls.addChange("Publish", PublishRequest.parser(), this::change);
    calls.add("PreviewPublication", PublishRequest.parser(), (admin, request) -> preview(request));
  }

  private List<Notice> change(PublishRequest request) {
    boolean isConfigured = !visitor().scope().isPublishedOnly() && visitor().isAnonymous();
    if (isConfigured && (request.getStop() || request.getIndoor() == Indoor.INDOOR_UNSPECIFIED)) {
      throw needsNoToken();
    }
    if (request.getStop()) {
      return Notice.notes(withdraw(storedName(request.getNetwork())) + awaitMembers.get());
    }
    Publication planned = preview(request);
    String change = isConfigured ? choose(planned) : publish(planned);
    return Notice.notes(change + awaitMembers.get() + "\n" + planned.getText());
  }

  private Principal visitor() {
    return access.principals().visitor();
  }

  private static ApiException needsNoToken() {
    return invalid("reading needs no token here: first create one, or remove security.anonymous");
  }

  private Publication preview(PublishRequest request) {
    if (!access.principals().requiresTokens()) {
      throw needsNoToken();
    }
    if (request.getStop()) {
      throw invalid("stop: only a publication has a preview; leave it out");
    }
    String network = storedName(request.getNetwork());
    requirePublishable(network);
    Principal visitor = visitor();
    boolean isPublic = visitor.isAnonymous() && visitor.scope().permits(network);
    boolean withholds =
        switch (request.getIndoor()) {
          case INDOOR_UNSPECIFIED -> !isPublic || visitor.scope().withholdsIndoor(network);
          case INDOOR_WITHHOLD -> true;
          case INDOOR_SHOW -> false;
          case UNRECOGNIZED -> throw invalid("indoor: use INDOOR_WITHHOLD or INDOOR_SHOW");
        };
    return PublicationPreview.of(federated, network, withholds).setAlreadyPublic(isPublic).build();
  }

  private boolean isForeign(String network) {
    return access.federation().shares().isForeign(network);
  }

  private void requirePublishable(String network) {
    Stream<String> known =
        isForeign(network)
            ? access.federation().announced().stream().map(AnnouncedNetwork::network)
            : access.stored();
    if (known.noneMatch(network::equals)) {
      throw invalid(
          "'%s' is not an own network with stations, nor one that a partner shares, as NETWORK@CLUSTER: check its name"
              .formatted(network));
    }
    if (!access.federation().accessOf(Ticket.ANONYMOUS, false).allows(network)) {
      throw invalid(
          isForeign(network)
              ? "'%s' may not be shown without a token: ask its owner to share it with --allow anonymous"
                  .formatted(network)
              : "a sharing policy restricts '" + network + "': have the operator remove it");
    }
  }

  private String publish(Publication planned) {
    String network = planned.getNetwork();
    var kind = planned.getIndoorWithheld() ? StoredAccess.OUTDOOR : StoredAccess.PUBLISHED;
    // Stored before the others are removed, so that a public network is never private in between.
    settings.update(kind, network, stored -> NameSetting.newBuilder().setName(network).build());
    remove(network, KINDS.stream().filter(other -> !other.equals(kind)).toList());
    return "network %s is public: everyone can read it without a token%s"
        .formatted(network, isForeign(network) ? ", while its owner allows that" : "");
  }

  /** For a network that is public by the configuration, whatever the settings say. */
  private String choose(Publication planned) {
    String network = planned.getNetwork();
    if (!planned.getIndoorWithheld()) {
      remove(network, List.of(StoredAccess.OUTDOOR, StoredAccess.PAUSED_OUTDOOR));
      return "network " + network + " is public by security.anonymous";
    }
    // No release that reports a lower level withholds columns.
    if (!settings.allVotersHave(Snapshots.WITH_SHARED_CONFIGURATION)) {
      throw ApiException.unavailable(
          "a member of this cluster has not responded, or runs a release that would show indoor sensors: see mesohub status, and start or upgrade it");
    }
    return publish(planned) + ", also if security.anonymous is removed";
  }

  private String withdraw(String network) {
    if (!remove(network, KINDS)) {
      throw invalid("network '" + network + "' is not public: check its name");
    }
    return "network " + network + " is private; open requests end within seconds";
  }

  /** Removes the settings under all names of a network, and returns whether it had one. */
  private boolean remove(String network, List<Settings.Kind<NameSetting>> kinds) {
    boolean found = false;
    for (var kind : kinds) {
      for (String name : settings.all(kind).keySet()) {
        if (storedName(name).equals(network)) {
          settings.update(kind, name, stored -> null);
          found = true;
        }
      }
    }
    return found;
  }

  private String storedName(String name) {
    Selection named = Selection.ALL.withNetworks(Set.of(name));
    return access.local().canonical(named).networks().iterator().next();
  }
}
