package org.mesohub.cli.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.api.config.HostPort;
import org.mesohub.cli.FakeNode;
import org.mesohub.proto.v1.QueryHeader;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;

class QueryResultReaderTest {
  @Test
  void a_read_as_an_outsider_fails_at_a_node_that_ignores_it() {
    try (var node = new FakeNode();
        var client =
            new NodeClient(
                HostPort.parse(node.address()).orElseThrow(), null, Duration.ofSeconds(30))) {
      node.answer =
          List.of(QueryResponse.newBuilder().setHeader(QueryHeader.getDefaultInstance()).build());
      var request = QueryRequest.newBuilder().setOutside(true).build();
      try (var result = QueryResultReader.query(client, request)) {
        assertThatThrownBy(result::next).hasMessageContaining("cannot leave out private");
      }
    }
  }
}
