package org.mesohub.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.config.Reconfiguration;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;
import org.mesohub.surface.ConfigSurface;
import org.yaml.snakeyaml.Yaml;

/** Finds out by trial what the parser and a reload do with a configuration key. */
final class ConfigurationProbes {
  /** A valid configuration with an item in each list that has defaults. */
  private static final String BASE =
      """
      cluster:
        id: a
        members: [{id: node1, number: 1, host: 127.0.0.1, discoveryPort: 1, busPort: 2, internalPort: 3, public: "a:4"}]
      tls: {certificate: a.pem, key: a.key, authority: a.pem, public: {certificate: a.pem, key: a.key}}
      peers: [{cluster: b, endpoints: ["b:5"], push: {}, pull: {}}]
      alerts: [{name: a, when: "temp < 0 Cel", webhook: "https://a"}]
      mqtt: [{url: "mqtt://a", topic: a, network: a}]
      """;

  /**
   * A key and another value than that of {@link #BASE}. The trial also stands for the keys within
   * that key, unless an earlier line has them. After a semicolon follows what must change with it.
   */
  private static final String CHANGES =
      """
      node                       {id: b}; cluster.members[].id b
      listen                     127.0.0.1:1
      plain                      127.0.0.1:1
      metrics                    {enabled: false}
      log                        {level: warn, format: json, audit: b}
      data                       b
      profiles                   b
      mongo                      mongodb://b
      mongoFrom                  mongodb://b
      capacity                   1 GiB
      history                    none
      retention                  1d
      compaction                 {enabled: false}
      objects                    {keepSources: true}
      networks                   {default: b}
      owner                      {b: b}
      limits                     {putsMax: 1}
      cache                      {enabled: false}
      tuning                     {commitPacing: false}
      http                       {allowPartial: true}
      alerts                     []
      publicUrl                  https://b
      mail                       {host: b, from: b@example.org}
      security.allowedHosts      [b]
      security.rateLimit         {requestsPerMinute: 1, burst: 1}
      security.trustedProxies    [127.0.0.1]
      security.certificateAccess false
      security                   {tokens: [{principal: b, token: 12345678, rights: [put]}], anonymous: [read]}
      tls.plaintext              true; tls.certificate null; tls.key null; tls.authority null
      tls                        {certificate: b.pem, key: b.key, authority: b.pem, public: {certificate: b.pem, key: b.key}}
      senders                    {listen: "127.0.0.1:1", influx: {stationTag: b}}
      mqtt                       []
      cluster.members            [{id: node1, number: 1, host: b, discoveryPort: 1, busPort: 2, internalPort: 3, public: "b:4"}]
      cluster.id                 c
      cluster.bind               b
      cluster.replication        1
      cluster.deadAfter          1s
      cluster.followerReads      true
      cluster.repairRate         1 MiB
      federation                 {hops: 1}
      peers[].token              12345678
      peers[].tokenFile          b.token
      peers[].tls                {authority: b.pem}
      peers                      []
      """;

  private final Path folder;
  private final NodeConfig base;

  ConfigurationProbes(Path folder) throws IOException {
    this.folder = folder;
    Duration validity = Duration.ofDays(1);
    Authority authority = Authority.create("a", Instant.now(), validity, new SecureRandom());
    for (String name : List.of("a", "b")) {
      Certified issued = authority.node(name, List.of("127.0.0.1"), Instant.now(), validity);
      Files.writeString(folder.resolve(name + ".pem"), issued.certificatePem());
      Files.writeString(folder.resolve(name + ".key"), issued.keyPem());
    }
    Files.writeString(folder.resolve("b.token"), "12345678");
    this.base = parse(BASE);
  }

  static boolean isWithin(String key, String outer) {
    return key.equals(outer) || key.startsWith(outer + ".") || key.startsWith(outer + "[].");
  }

  /** A key that only groups others may be left out. A subscription has the keys of a broker. */
  static void assertAreAllKeys(List<String> described) {
    List<String> accepted =
        ConfigSurface.keys().stream().map(key -> key.replace("subscriptions[].", "")).toList();
    assertThat(described).as("keys of conf/node.yaml").doesNotHaveDuplicates().isSubsetOf(accepted);
    assertThat(accepted)
        .as("keys that conf/node.yaml must describe")
        .allMatch(key -> described.stream().anyMatch(one -> isWithin(one, key)));
  }

  /** ConfigFileTest checks the defaults outside lists, by reading conf/node.yaml. */
  void assertDefault(String key, String value) {
    if (key.contains("[]")) {
      assertThat(parse(with(BASE, key, value))).as("default of " + key).isEqualTo(base);
    }
  }

  boolean reloads(String key) {
    String change =
        CHANGES
            .lines()
            .filter(line -> isWithin(key, line.split(" ")[0]))
            .findFirst()
            .orElseThrow(() -> new AssertionError("add a change of " + key + " to CHANGES"));
    String yaml = BASE;
    for (String assignment : change.split("; ")) {
      String[] keyAndValue = assignment.split(" +", 2);
      yaml = with(yaml, keyAndValue[0], keyAndValue[1]);
    }
    NodeConfig changed = parse(yaml);
    assertThat(changed).as(change).isNotEqualTo(base);
    try {
      return Reconfiguration.of(base, changed, false).effective().equals(changed);
    } catch (IllegalStateException refused) {
      return false;
    }
  }

  /** Sets a dotted key in a YAML document; {@code []} selects the first item of a list. */
  @SuppressWarnings("unchecked")
  private static String with(String document, String key, String value) {
    var yaml = new Yaml();
    Map<String, Object> root = yaml.load(document);
    Map<String, Object> section = root;
    String[] names = key.split("\\.");
    for (int i = 0; i < names.length - 1; i++) {
      Object child = section.computeIfAbsent(names[i].replace("[]", ""), name -> new HashMap<>());
      section = (Map<String, Object>) (child instanceof List<?> list ? list.get(0) : child);
    }
    section.put(names[names.length - 1], yaml.load(value));
    return yaml.dump(root);
  }

  private NodeConfig parse(String yaml) {
    try {
      return ConfigFile.parse("probe", yaml, folder);
    } catch (ConfigException e) {
      throw new AssertionError(yaml, e);
    }
  }
}
