package org.mesohub.federation.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.grpc.common.GrpcStatus;
import org.junit.jupiter.api.Test;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.observation.notice.FailureCode;

class PeerFailureTest {
  @Test
  void the_status_decides_and_not_the_text() {
    var quoting = PeerFailure.stated(GrpcStatus.INTERNAL, "PERMISSION_DENIED: by a third", null);

    assertThat(quoting.isDenied()).isFalse();
    assertThat(new PeerFailure(State.REFUSED, "UNIMPLEMENTED: x").isUnimplemented()).isFalse();
    assertThat(PeerFailure.stated(GrpcStatus.UNIMPLEMENTED, "", null).isUnimplemented()).isTrue();
    assertThat(PeerFailure.stated(GrpcStatus.PERMISSION_DENIED, "no", null).isDenied()).isTrue();
  }

  @Test
  void a_code_is_recognized_in_any_wording() {
    var removal = FailureCode.NOT_INVITED.of("");
    var anonymous = FailureCode.NO_CREDENTIALS.of();

    assertThat(PeerFailure.stated(GrpcStatus.PERMISSION_DENIED, "x", removal).isRemoval()).isTrue();
    assertThat(PeerFailure.stated(GrpcStatus.PERMISSION_DENIED, "x", null).isRemoval()).isFalse();
    assertThat(PeerFailure.stated(GrpcStatus.UNAUTHENTICATED, "x", anonymous))
        .hasMessageContaining("tokenFile");
  }

  @Test
  void without_its_notice_a_code_is_recognized_by_its_text() {
    String removal = FailureCode.NOT_INVITED.of("").text();
    String anonymous = FailureCode.NO_CREDENTIALS.of().text();

    assertThat(PeerFailure.stated(GrpcStatus.PERMISSION_DENIED, removal, null).isRemoval())
        .isTrue();
    assertThat(PeerFailure.connectFailed("PERMISSION_DENIED: " + removal).isRemoval()).isTrue();
    assertThat(PeerFailure.stated(GrpcStatus.UNAUTHENTICATED, anonymous, null))
        .hasMessageContaining("tokenFile");
  }
}
