package org.mesohub.node.service;

import static org.mesohub.api.ApiException.invalid;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.api.ApiException;
import org.mesohub.api.routing.Ticket;
import org.mesohub.api.settings.Settings;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.grpc.Principal;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.proto.internal.v1.NameSetting;
import org.mesohub.proto.v1.Publication;
import org.mesohub.proto.v1.PublishRequest;
import org.mesohub.proto.v1.PublishRequest.Indoor;

/** Makes single networks readable without a token, and private again. Blocks. */
public record PublicNetworks(DisclosureChoices choices) {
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
    Principal visitor = choices.access().principals().visitor();
    boolean isConfigured = !visitor.scope().isPublishedOnly() && visitor.isAnonymous();
    if (isConfigured && (request.getStop() || request.getIndoor() == Indoor.INDOOR_UNSPECIFIED)) {
      throw needsNoToken();
    }
    if (request.getStop()) {
      return Notice.notes(
          withdraw(choices.storedName(request.getNetwork())) + choices.awaitMembers().get());
    }
    Publication planned = preview(request);
    String network = planned.getNetwork();
    if (request.getIndoor() != Indoor.INDOOR_UNSPECIFIED) {
      choices.update(network, before -> withIndoor(before, request));
    }
    String change =
        isConfigured ? "network " + network + " is public by security.anonymous" : publish(network);
    var lines = new ArrayList<>(Notice.notes(change + choices.awaitMembers().get()));
    lines.add(ChangeCode.NETWORK_IS_PUBLIC.of().forCommands(planned.getText()));
    return lines;
  }

  private static ApiException needsNoToken() {
    return ApiException.of(
        ApiException.Reason.INVALID,
        "reading needs no token here: first create one, or remove security.anonymous",
        ChangeCode.PUBLISHING_NEEDS_TOKENS.of());
  }

  private Publication preview(PublishRequest request) {
    if (!choices.access().principals().requiresTokens()) {
      throw needsNoToken();
    }
    if (request.getStop()) {
      throw invalid("stop: only a publication has a preview; leave it out");
    }
    String network = choices.known(request.getNetwork());
    requirePublishable(network);
    return choices
        .contents(network)
        .publication(withIndoor(choices.inForce(network), request))
        .setAlreadyPublic(choices.isPublic(network))
        .build();
  }

  private static Disclosure withIndoor(Disclosure before, PublishRequest request) {
    return switch (request.getIndoor()) {
      case INDOOR_UNSPECIFIED -> before;
      case INDOOR_WITHHOLD -> DisclosureItems.withIndoor(before, false);
      case INDOOR_SHOW -> DisclosureItems.withIndoor(before, true);
      case UNRECOGNIZED -> throw invalid("indoor: use INDOOR_WITHHOLD or INDOOR_SHOW");
    };
  }

  private boolean isForeign(String network) {
    return choices.access().federation().shares().isForeign(network);
  }

  private void requirePublishable(String network) {
    if (!choices.access().federation().accessOf(Ticket.ANONYMOUS, false).allows(network)) {
      throw isForeign(network)
          ? ApiException.of(
              ApiException.Reason.INVALID,
              "'%s' may not be shown without a token: ask its owner to share it with --allow anonymous"
                  .formatted(network),
              ChangeCode.PUBLISHING_NOT_GRANTED.of(network))
          : invalid("a sharing policy restricts '" + network + "': have the operator remove it");
    }
  }

  private String publish(String network) {
    // Stored before the others are removed, so that a public network is never private in between.
    choices
        .settings()
        .update(
            StoredAccess.OUTDOOR,
            network,
            stored -> NameSetting.newBuilder().setName(network).build());
    remove(network, KINDS.stream().filter(other -> !other.equals(StoredAccess.OUTDOOR)).toList());
    return "network %s is public: everyone can read it without a token%s"
        .formatted(network, isForeign(network) ? ", while its owner allows that" : "");
  }

  private String withdraw(String network) {
    if (!remove(network, KINDS)) {
      throw invalid("network '" + network + "' is not public: check its name");
    }
    String done = "network " + network + " is private; open requests end within seconds";
    if (!choices.inForce(network).indoor()) {
      return done;
    }
    choices.update(network, before -> DisclosureItems.withIndoor(before, false));
    return done
        + "\nits indoor sensors are withheld again, also from packages and from partners without the grant indoor";
  }

  /** Removes the settings under all names of a network, and returns whether it had one. */
  private boolean remove(String network, List<Settings.Kind<NameSetting>> kinds) {
    boolean found = false;
    for (var kind : kinds) {
      for (String name : choices.settings().all(kind).keySet()) {
        if (choices.storedName(name).equals(network)) {
          choices.settings().update(kind, name, stored -> null);
          found = true;
        }
      }
    }
    return found;
  }
}
