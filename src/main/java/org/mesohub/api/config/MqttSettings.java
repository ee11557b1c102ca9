package org.mesohub.api.config;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The MQTT brokers to which the cluster subscribes. */
public record MqttSettings(List<Broker> brokers) {
  public static final MqttSettings NONE = new MqttSettings(List.of());

  /**
   * One session with a broker.
   *
   * @param user empty for none
   * @param password empty for none
   * @param authority the trusted authorities in PEM; empty for those of the machine
   * @param clientId empty for one that is derived from the cluster's id
   */
  public record Broker(
      boolean tls,
      HostPort address,
      String user,
      String password,
      String authority,
      String clientId,
      List<Subscription> subscriptions) {
    /** Without credentials. */
    public String url() {
      return (tls ? "mqtts://" : "mqtt://") + address;
    }

    /** Distinguishes the sessions of a cluster; holds no secret. */
    public String name() {
      return (user.isEmpty() ? url() : url().replace("://", "://" + user + "@"))
          + (clientId.isEmpty() ? "" : "/" + clientId);
    }

    @Override
    public String toString() {
      return name();
    }
  }

  /**
   * A topic filter, and how its messages are read. Empty means unstated.
   *
   * @param format the name of a format or profile
   * @param mapping the text of a mapping
   * @param zone the zone of times without an offset
   * @param station the station of all messages
   * @param stationLevel the level of the topic that names the station, from 1; 0 for none
   * @param stations the only stations to store: by pattern of their ids, the id to store them
   *     under, or empty to keep it
   */
  public record Subscription(
      String topic,
      int qos,
      String network,
      String format,
      String mapping,
      @Nullable ZoneId zone,
      String station,
      int stationLevel,
      Map<String, String> stations) {}
}
