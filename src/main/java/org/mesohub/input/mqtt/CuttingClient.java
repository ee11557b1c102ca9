package org.mesohub.input.mqtt;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.VertxWrapper;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.mqtt.MqttClient;
import io.vertx.mqtt.MqttClientOptions;
import java.lang.reflect.Proxy;

/**
 * Makes an MQTT client that reads through a {@link PacketCutter}. The client does not expose its
 * socket, so it is given a Vert.x whose sockets already have the cutter.
 */
final class CuttingClient extends VertxWrapper {
  /** The longest topic with its length, and a packet id. */
  private static final int BEFORE_PAYLOAD_BYTES_MAX = 2 + 65_535 + 2;

  /** A payload that was cut is still too long, and so is discarded. */
  private static final int PACKET_BYTES_MAX =
      BEFORE_PAYLOAD_BYTES_MAX + MessageDecoder.PAYLOAD_BYTES_MAX + 1;

  private CuttingClient(Vertx vertx) {
    super((VertxInternal) vertx);
  }

  static MqttClient create(Vertx vertx, MqttClientOptions options) {
    options.setMaxMessageSize(PacketCutter.HEADER_BYTES_MAX + PACKET_BYTES_MAX);
    return MqttClient.create(new CuttingClient(vertx), options);
  }

  @Override
  public NetClient createNetClient(NetClientOptions options) {
    NetClient plain = super.createNetClient(options);
    return (NetClient)
        Proxy.newProxyInstance(
            NetClient.class.getClassLoader(),
            new Class<?>[] {NetClient.class},
            (proxy, method, arguments) -> {
              Object result = method.invoke(plain, arguments);
              return method.getName().equals("connect")
                  ? ((Future<?>) result).map(socket -> withCutter((NetSocketInternal) socket))
                  : result;
            });
  }

  private static NetSocketInternal withCutter(NetSocketInternal socket) {
    socket
        .channelHandlerContext()
        .pipeline()
        .addBefore(socket.channelHandlerContext().name(), null, new PacketCutter(PACKET_BYTES_MAX));
    return socket;
  }
}
