package org.mesohub.service;

import static org.mesohub.api.ApiException.invalid;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.Internal;
import org.mesohub.grpc.Principal;
import org.mesohub.notice.Notice;
import org.mesohub.proto.internal.v1.NameSetting;
import org.mesohub.proto.v1.PublishRequest;
import org.mesohub.query.Selection;
import org.mesohub.routing.Ticket;
import org.mesohub.settings.Settings;
import org.mesohub.settings.StoredAccess;

/** Makes single networks readable without a token, and private again. Blocks. */
@Internal(shared = true)
public record PublicNetworks(Settings settings, AccessList access, Supplier<String> awaitMembers) {
  public void addTo(SettingsCalls calls) {
    calls.addChange("Publish", PublishRequest.parser(), this::change);
  }

  private List<Notice> change(PublishRequest request) {
    Principal visitor = access.principals().visitor();
    if (visitor.isAnonymous() && !visitor.scope().isPublishedOnly()) {
      throw invalid("reading needs no token here: first create one, or remove security.anonymous");
    }
    String network = storedName(request.getNetwork());
    return Notice.notes(
        (request.getStop() ? withdraw(network) : publish(network)) + awaitMembers.get());
  }

  private String publish(String network) {
    if (access.federation().shares().isForeign(network)
        || access.stored().noneMatch(network::equals)) {
      throw invalid("'" + network + "' is not an own network with stations: check its name");
    }
    if (!access.federation().accessOf(Ticket.ANONYMOUS, false).allows(network)) {
      throw invalid("a sharing policy restricts '" + network + "': have the operator remove it");
    }
    var setting = NameSetting.newBuilder().setName(network).build();
    settings.update(StoredAccess.PUBLISHED, network, stored -> setting);
    return "network " + network + " is public: everyone can read it without a token";
  }

  private String withdraw(String network) {
    if (!access.principals().visitor().scope().networks().contains(network)) {
      throw invalid("network '" + network + "' is not public: check its name");
    }
    access.principals().stored().published().stream()
        .filter(name -> storedName(name).equals(network))
        .forEach(name -> settings.update(StoredAccess.PUBLISHED, name, stored -> null));
    return "network " + network + " is private; open requests end within seconds";
  }

  private String storedName(String name) {
    Selection named = Selection.ALL.withNetworks(Set.of(name));
    return access.local().canonical(named).networks().iterator().next();
  }
}
