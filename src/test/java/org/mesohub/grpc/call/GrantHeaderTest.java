package org.mesohub.grpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Right;
import org.mesohub.grpc.Principal;
import org.mesohub.proto.v1.AddPeerRequest;
import org.mesohub.storage.scan.Groups;

class GrantHeaderTest {
  @Test
  void a_principal_survives_the_proxy() {
    var scoped =
        new Principal(
            "feed",
            Set.of(Right.READ, Right.PUT),
            NetworkScope.of(Set.of("a,admin", "b;c=ü +")),
            "12ab");
    var visitor =
        new Principal("anonymous", Set.of(Right.READ), new NetworkScope(Set.of("a;b"), true), "3c");
    for (Principal principal : List.of(scoped, visitor, Principal.PUBLIC, Principal.ANONYMOUS)) {
      String header = GrantHeader.write(principal);
      assertThat(GrantHeader.read(principal.name(), header)).isEqualTo(principal);
    }
  }

  @Test
  void a_member_that_ignores_groups_finds_no_right() {
    var scope = NetworkScope.of(Set.of("a")).inGroups(Groups.parse(List.of("grower=A, B; read")));
    var grower = new Principal("grower", Set.of(Right.READ), scope, "3c");
    String header = GrantHeader.write(grower);
    assertThat(GrantHeader.read("grower", header)).isEqualTo(grower);
    assertThat(GrantHeader.read("grower", header.replace("groups=", "later=")).rights()).isEmpty();
  }

  @Test
  void the_scoped_rights_of_a_member_of_0_5_0_are_read() {
    assertThat(GrantHeader.read("feed", "scoped=read,scoped=put,networks=a"))
        .isEqualTo(
            new Principal("feed", Set.of(Right.READ, Right.PUT), NetworkScope.of(Set.of("a")), ""));
  }

  @Test
  void an_audited_request_does_not_show_a_token() {
    var request = AddPeerRequest.newBuilder();
    request.getPeerBuilder().setCluster("idaho").setToken("hunter22");
    assertThat(CallAudit.summary(request.build())).isEqualTo("{peer:{cluster:idaho token:***}}");
  }
}
