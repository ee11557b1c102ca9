package org.mesohub.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.Right;
import org.mesohub.api.access.TrustedProxies;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.proto.internal.v1.TokenSetting;
import org.mesohub.proto.v1.TokenInfo;
import org.mesohub.support.hash.Sha256;

/** How the replicated log changes what {@link Principals} admits. */
class StoredAccessTest {
  private final Principals principals = Principals.of(List.of());
  private StoredAccess stored = StoredAccess.NONE;
  private Map<String, String> aliases = Map.of();
  private boolean caughtUp = true;

  @BeforeEach
  void follow() {
    principals.follow(() -> stored, () -> aliases, () -> caughtUp);
  }

  private void storeToken() {
    var info =
        TokenInfo.newBuilder().setId("1").setPrincipal("feed").addRights("read").addNetworks("a");
    var token =
        TokenSetting.newBuilder().setInfo(info).setHash(ByteString.copyFrom(Sha256.of("mht_1")));
    stored = new StoredAccess(List.of(token.build()), Map.of(), Set.of(), Set.of(), Set.of());
  }

  private void configure(String name, Right... rights) {
    principals.replace(
        List.of(new Principals.Token(name, "secret", Set.of(rights))),
        null,
        new TrustedProxies(List.of()));
  }

  private Principal admit(String header, String value, Right right) {
    return principals.admit(MultiMap.caseInsensitiveMultiMap().set(header, value), right);
  }

  private boolean isRevoked(Principal principal) {
    return principals.enter(principal, "", 0).revoked().getAsBoolean();
  }

  @Test
  void the_leader_refuses_what_a_lagging_member_has_admitted() {
    principals.confirm(Principal.ANONYMOUS);
    storeToken();
    Principal feed = principals.authenticate("Bearer mht_1");
    principals.confirm(feed);
    stored = StoredAccess.NONE;
    assertThatThrownBy(() -> principals.confirm(feed)).hasMessageContaining("try again");
    assertThatThrownBy(() -> principals.confirm(Principal.ANONYMOUS))
        .hasMessageContaining("try again");
    assertThat(principals.requiresTokens()).isTrue();
  }

  @Test
  void a_lagging_member_does_not_call_a_token_unknown() {
    principals.neverOpen();
    assertThatThrownBy(() -> principals.authenticate("Bearer mht_1"))
        .hasMessageContaining("unknown");
    caughtUp = false;
    assertThatThrownBy(() -> principals.authenticate("Bearer mht_1"))
        .hasMessageContaining("try again");
  }

  @Test
  void a_scope_follows_a_rename_and_the_file_takes_precedence() {
    storeToken();
    Principal before = principals.authenticate("Bearer mht_1");
    aliases = Map.of("a", "b");
    assertThat(principals.authenticate("Bearer mht_1").scope().networks()).containsExactly("b");
    assertThat(isRevoked(before)).isTrue();
    configure("feed", Right.PUT);
    assertThatThrownBy(() -> principals.authenticate("Bearer mht_1"))
        .hasMessageContaining("suspended");
  }

  @Test
  void only_its_key_identifies_an_invited_partner_until_it_is_removed() {
    stored = new StoredAccess(List.of(), Map.of("key", "lab"), Set.of(), Set.of(), Set.of());
    Principal lab = admit(ProxyHeaders.PARTNER, "key", Right.PEER);
    assertThat(lab.rights()).containsExactly(Right.PEER);
    configure("lab", Right.PEER);
    assertThatThrownBy(() -> admit(ProxyHeaders.CERTIFIED, "lab", Right.PEER))
        .hasMessageContaining("invited");
    assertThatThrownBy(() -> principals.authenticate("Bearer secret"))
        .hasMessageContaining("invited");
    assertThat(isRevoked(lab)).isFalse();
    stored = StoredAccess.NONE;
    assertThat(isRevoked(lab)).isTrue();
    assertThatThrownBy(() -> admit(ProxyHeaders.PARTNER, "key", Right.PEER))
        .hasMessageContaining("not a partner");
  }

  @Test
  void access_by_certificate_can_be_turned_off() {
    configure("ops", Right.ADMIN);
    Principal hub = admit(ProxyHeaders.CERTIFIED, "hub", Right.PEER);
    principals.allowCertificates(false);
    assertThat(isRevoked(hub)).isTrue();
    assertThatThrownBy(() -> admit(ProxyHeaders.CERTIFIED, "hub", Right.PEER))
        .hasMessageContaining("certificateAccess");
  }

  @Test
  void removing_a_peer_does_not_lock_out_an_administrator() {
    configure("hub", Right.ADMIN, Right.PEER);
    stored = new StoredAccess(List.of(), Map.of(), Set.of("hub"), Set.of(), Set.of());
    assertThat(principals.authenticate("Bearer secret").rights()).containsExactly(Right.ADMIN);
  }

  @Test
  void the_leader_refuses_a_visitor_to_whom_another_member_shows_more() {
    principals.neverOpen();
    stored = new StoredAccess(List.of(), Map.of(), Set.of(), Set.of(), Set.of("a", "b"));
    Principal outdated = principals.visitor();
    principals.confirm(outdated);
    // Another release derives the credential in another way.
    principals.confirm(new Principal("anonymous", outdated.rights(), outdated.scope(), "log:00"));

    stored = new StoredAccess(List.of(), Map.of(), Set.of(), Set.of(), Set.of("a"));

    principals.confirm(principals.visitor());
    assertThat(isRevoked(outdated)).isTrue();
    assertThatThrownBy(() -> principals.confirm(outdated)).hasMessageContaining("try again");
  }
}
