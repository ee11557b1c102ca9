package org.mesohub.input.mqtt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttQoS;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PacketCutterTest {
  private static final int LENGTH_MAX = 300;

  /** The topic {@code t} with its length, and the packet id. */
  private static final int BEFORE_PAYLOAD = 5;

  @Test
  void messages_keep_their_ids_and_first_bytes_however_the_stream_is_divided() {
    var random = new Random(112);
    var broker = new EmbeddedChannel(MqttEncoder.INSTANCE);
    var payloads = new ArrayList<byte[]>();
    ByteBuf stream = Unpooled.buffer();
    for (int id = 1; id <= 400; id++) {
      var payload = new byte[id % 10 == 0 ? random.nextInt(40_000) : id];
      random.nextBytes(payload);
      payloads.add(payload);
      broker.writeOutbound(
          MqttMessageBuilders.publish()
              .topicName("t")
              .qos(MqttQoS.AT_LEAST_ONCE)
              .messageId(id)
              .payload(Unpooled.wrappedBuffer(payload))
              .build());
      ByteBuf packet = broker.readOutbound();
      stream.writeBytes(packet);
      packet.release();
    }

    var client = new EmbeddedChannel(new PacketCutter(LENGTH_MAX), new MqttDecoder());
    while (stream.isReadable()) {
      int bytes = 1 + random.nextInt(random.nextBoolean() ? 3 : 500);
      client.writeInbound(stream.readRetainedSlice(Math.min(bytes, stream.readableBytes())));
    }

    for (int id = 1; id <= payloads.size(); id++) {
      byte[] sent = payloads.get(id - 1);
      MqttPublishMessage message = client.readInbound();
      assertThat(message.variableHeader().packetId()).isEqualTo(id);
      assertThat(ByteBufUtil.getBytes(message.payload()))
          .isEqualTo(Arrays.copyOf(sent, Math.min(sent.length, LENGTH_MAX - BEFORE_PAYLOAD)));
      message.release();
    }
  }

  @Test
  void a_length_of_five_digits_is_refused() {
    var client = new EmbeddedChannel(new PacketCutter(LENGTH_MAX));
    ByteBuf bytes = Unpooled.wrappedBuffer(new byte[] {48, -1, -1, -1, -1, 1});
    assertThatThrownBy(() -> client.writeInbound(bytes)).hasMessageContaining("not MQTT");
  }
}
