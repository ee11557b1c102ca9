package org.mesohub.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.routing.Sharing;
import org.mesohub.proto.v1.ClosedNetwork;
import org.mesohub.proto.v1.PassedRows;

class PassedCodecTest {
  private static Sharing sharing(String network, String... clusters) {
    return PassedCodec.sharing(
        PassedRows.newBuilder()
            .addClosed(
                ClosedNetwork.newBuilder().setNetwork(network).addAllClusters(List.of(clusters)))
            .build());
  }

  @Test
  void who_may_be_told_is_noted_as_lines_which_no_name_can_add_to() {
    Sharing told = sharing("8", "hub", "idaho");
    assertThat(Sharing.of(told.toText()).denied(List.of("nevada"))).containsExactly("8");
    assertThatThrownBy(() -> sharing("8", "hub\n65\thub"))
        .isInstanceOf(ApiException.class)
        .hasMessageContaining("control characters");
    assertThatThrownBy(() -> sharing("8\t", "hub")).isInstanceOf(ApiException.class);
  }
}
