package org.mesohub.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.grpc.common.GrpcStatus;
import java.util.Arrays;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Refusal;
import org.mesohub.storage.scan.InvalidQueryException;

class StatusesTest {
  @Test
  void everyReasonHasAStatusOfItsOwnAndAnHttpError() {
    assertThat(
            Arrays.stream(Reason.values())
                .filter(reason -> reason != Reason.TOO_LARGE) // what INVALID is, but by HTTP
                .map(Statuses::grpc))
        .doesNotHaveDuplicates()
        .doesNotContain(GrpcStatus.OK);
    assertThat(Arrays.stream(Reason.values()).map(r -> Refusal.of(r, "").httpStatus()))
        .allMatch(code -> code >= 400 && code < 600);
  }

  @Test
  void keepsTheMessageOfAnExpectedFailure() {
    var failure = Statuses.of(new ApiException(Reason.OVERLOADED, "try later"));
    assertThat(failure).isEqualTo(new Statuses.Failure(GrpcStatus.RESOURCE_EXHAUSTED, "try later"));
    assertThat(
            Statuses.of(new CompletionException(new ApiException(Reason.NOT_FOUND, "x"))).status())
        .isEqualTo(GrpcStatus.NOT_FOUND);
    assertThat(Statuses.of(new InvalidQueryException("limit")).status())
        .isEqualTo(GrpcStatus.INVALID_ARGUMENT);
  }

  @Test
  void aCallDuringShutdownIsNoInternalError() {
    var failure = Statuses.of(new RejectedExecutionException("pool terminated"));
    assertThat(failure.status()).isEqualTo(GrpcStatus.UNKNOWN);
    assertThat(failure.description()).contains("shutting down");
  }

  @Test
  void hidesTheCauseOfABugBehindAReference() {
    var failure = Statuses.of(new IllegalStateException("secret detail"));
    assertThat(failure.status()).isEqualTo(GrpcStatus.INTERNAL);
    assertThat(failure.description())
        .doesNotContain("secret")
        .containsPattern("reference [0-9a-f]{8}");
  }

  @Test
  void cutsDescriptionsThatNoHeaderCouldHold() {
    var failure = Statuses.of(new ApiException(Reason.INVALID, "x".repeat(100_000)));
    assertThat(failure.description()).hasSizeLessThanOrEqualTo(Refusal.TEXT_LENGTH_MAX + 1);
  }
}
