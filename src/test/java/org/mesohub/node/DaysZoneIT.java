package org.mesohub.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.grpc.common.GrpcStatus;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaysZoneIT {
  @Test
  void anUnknownZoneIsRefusedWithItsField(@TempDir Path data) {
    try (var node = new NodeFixture(data)) {
      node.put(
          "network,station,time,air_temperature[Cel]\nn,A,2024-01-01T00:00Z,5\n".getBytes(UTF_8));
      String flag = StationCalls.flag("n/A", "BAD") + " days_zone: 'Europe/Berln'";

      assertThatThrownBy(() -> new StationCalls(node).edit(flag))
          .isInstanceOfSatisfying(
              NodeFixture.Refused.class,
              e -> assertThat(e.status).isEqualTo(GrpcStatus.INVALID_ARGUMENT))
          .hasMessageContainingAll("days_zone", "'Europe/Berln', is unknown");
    }
  }
}
