package org.mesohub.input.mqtt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import io.netty.handler.codec.mqtt.MqttQoS;
import io.vertx.core.buffer.Buffer;
import io.vertx.mqtt.MqttEndpoint;
import io.vertx.mqtt.MqttServer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.MqttSettings;

/** Sessions with a broker that the test controls. */
@Tag("long")
class BrokerSessionTest extends WithFakeNode {
  /** A connection whose subscription awaits its response. */
  private record Connection(MqttEndpoint endpoint, int subscription) {
    Connection grant(MqttQoS level) {
      endpoint.subscribeAcknowledge(subscription, List.of(level));
      return this;
    }

    void publish(int packetId, boolean isRedelivered, String payload) {
      Buffer bytes = Buffer.buffer(payload.replace('\'', '"'));
      endpoint.publish("wx/a", bytes, MqttQoS.AT_LEAST_ONCE, isRedelivered, false, packetId);
    }
  }

  private final BlockingQueue<Connection> connections = new LinkedBlockingQueue<>();
  private MqttSubscriber subscriber;
  private int port;

  @BeforeEach
  void start() throws Exception {
    port =
        MqttServer.create(vertx)
            .endpointHandler(endpoint ->
                endpoint
                    .subscribeHandler(
                        asked -> connections.add(new Connection(endpoint, asked.messageId())))
                    .publishAcknowledgeHandler(acknowledged::add)
                    .accept(true))
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    subscriber = new MqttSubscriber(services(), settings("S"));
    vertx.deployVerticle(subscriber).await();
  }

  private MqttSettings settings(String station) throws Exception {
    String yaml = "mqtt: [{url: 'mqtt://127.0.0.1:%d', topic: 'wx/#', network: home, station: %s}]";
    return ConfigFile.parse("test", yaml.formatted(port, station), Path.of(".")).mqtt();
  }

  private String status() {
    return String.join("\n", subscriber.status());
  }

  @Test
  void a_refused_subscription_is_shown_and_retried() throws Exception {
    next(connections).grant(MqttQoS.FAILURE);
    Connection second = next(connections);
    assertThat(status()).contains("NOT CONNECTED", "refused every topic");

    second.grant(MqttQoS.AT_LEAST_ONCE).publish(1, false, "21.5");

    assertThat(next(acknowledged)).isEqualTo(1);
    eventually("the subscription", () -> assertThat(status()).contains("subscribed"));
    assertThat(status())
        .contains("0 stored, 1 unreadable", "a message on wx/a was discarded")
        .doesNotContain("refused");
  }

  @Test
  void a_message_of_any_size_is_discarded_and_the_next_one_stored() throws Exception {
    Connection connection = next(connections).grant(MqttQoS.AT_LEAST_ONCE);
    connection.publish(1, false, "{'rain_mm': 1}" + " ".repeat(20 << 20));
    assertThat(next(acknowledged)).isEqualTo(1);
    assertThat(status()).contains("longer than 1 MiB");

    connection.publish(2, false, "{'rain_mm': 1}" + " ".repeat((1 << 20) - 14));
    assertThat(complete(null)).hasSize(1);
    assertThat(next(acknowledged)).isEqualTo(2);
  }

  @Test
  void a_packet_id_of_a_lost_connection_is_not_acknowledged_on_the_next() throws Exception {
    Connection first = next(connections).grant(MqttQoS.AT_LEAST_ONCE);
    first.publish(7, false, "{'rain_mm': 1}");
    Put begun = next(puts);
    first.endpoint().close();
    eventually("the loss", () -> assertThat(status()).contains("the connection was closed"));
    puts.add(begun);
    complete(null);
    clock.addAndGet(1_000_000);

    Connection second = next(connections).grant(MqttQoS.AT_LEAST_ONCE);
    second.publish(7, true, "{'rain_mm': 1}");
    assertThat(complete(null)).isEqualTo(begun.times());
    second.publish(8, false, "broken");

    assertThat(List.of(next(acknowledged), next(acknowledged))).containsExactly(7, 8);
  }

  /** Stores and acknowledges a message without a time; returns the times of its rows. */
  private List<Long> storeRain(Connection from, boolean isRedelivered) throws Exception {
    clock.addAndGet(1_000_000);
    from.publish(1, isRedelivered, "{'rain_mm': 1}");
    List<Long> times = complete(null);
    assertThat(next(acknowledged)).isEqualTo(1);
    return times;
  }

  private byte[] arrivals() {
    String name =
        stored.keySet().stream().filter(one -> one.endsWith("/arrivals")).findAny().orElseThrow();
    return stored.get(name);
  }

  @Test
  void a_new_message_that_equals_a_settled_one_is_stored_although_it_is_redelivered()
      throws Exception {
    Connection first = next(connections).grant(MqttQoS.AT_LEAST_ONCE);
    List<Long> earlier = storeRain(first, false);
    eventually("the confirmation", () -> assertThat(arrivals()).hasSize(0));

    // The broker reuses the packet id, and the first delivery is lost with the connection.
    first.endpoint().close();
    Connection second = next(connections).grant(MqttQoS.AT_LEAST_ONCE);

    assertThat(storeRain(second, true)).containsExactly(clock.get()).isNotEqualTo(earlier);
  }

  @Test
  void a_message_whose_acknowledgement_may_be_lost_keeps_its_time() throws Exception {
    Connection first = next(connections).grant(MqttQoS.AT_LEAST_ONCE);
    first.endpoint().autoKeepAlive(false);
    List<Long> earlier = storeRain(first, false);

    first.endpoint().close();
    Connection second = next(connections).grant(MqttQoS.AT_LEAST_ONCE);

    assertThat(storeRain(second, true)).isEqualTo(earlier);
  }

  @Test
  void a_reload_leaves_an_uncommitted_message_to_the_broker() throws Exception {
    next(connections).grant(MqttQoS.AT_LEAST_ONCE).publish(7, false, "{'rain_mm': 1}");
    Put stuck = next(puts);
    clock.addAndGet(1_000_000);

    subscriber.reload(settings("T"));
    next(connections).grant(MqttQoS.AT_LEAST_ONCE).publish(7, true, "{'rain_mm': 1}");

    assertThat(complete(null)).isEqualTo(stuck.times());
    assertThat(next(acknowledged)).isEqualTo(7);
  }

  @Test
  void only_the_spans_of_former_sessions_are_removed() throws Exception {
    next(connections).grant(MqttQoS.AT_LEAST_ONCE);
    String own =
        stored.keySet().stream().filter(name -> name.endsWith("/spans")).findAny().orElseThrow();
    stored.put("mqtt/former/topics", new byte[1]);
    stored.put("mqtt/former/spans", new byte[24]);

    subscriber.reload(settings("S"));

    eventually("the removal", () -> assertThat(stored.get("mqtt/former/spans")).hasSize(0));
    assertThat(onContext(() -> stored.get(own))).isNotEmpty();
    assertThat(stored.get("mqtt/former/topics")).isNotEmpty();
  }
}
