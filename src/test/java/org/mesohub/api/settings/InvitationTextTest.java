package org.mesohub.api.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.proto.v1.Invitation;

class InvitationTextTest {
  private final Invitation invitation =
      Invitation.newBuilder()
          .setCluster("hub")
          .setInvited("läb")
          .addAddresses("https://hub.example.org:443")
          .setSecret(ByteString.copyFromUtf8("0123456789abcdef"))
          .build();
  private final String text = InvitationText.PEER.write(invitation);

  @Test
  void survives_line_wrapping() {
    assertThat(text).matches("mesohub-peer-[\\w-]+");
    assertThat(InvitationText.PEER.read(text.replaceAll(".{20}", "$0\r\n "))).isEqualTo(invitation);
  }

  @Test
  void every_truncation_and_changed_character_is_refused() {
    for (int i = 0; i < text.length(); i++) {
      String start = text.substring(0, i);
      for (String wrong :
          List.of(start, start + (text.charAt(i) == 'A' ? 'B' : 'A') + text.substring(i + 1))) {
        assertThatThrownBy(() -> InvitationText.PEER.read(wrong)).isInstanceOf(ApiException.class);
      }
    }
  }

  @Test
  void another_kind_is_refused_even_if_relabelled() {
    var node = new InvitationText("node");
    assertThatThrownBy(() -> node.read(text)).hasMessageContaining("not a node invitation");
    assertThatThrownBy(() -> node.read(text.replace("-peer-", "-node-")))
        .hasMessageContaining("altered");
  }
}
