package org.mesohub.api.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.proto.internal.v1.MemberRecord;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.storage.placement.Member;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;
import org.yaml.snakeyaml.Yaml;

class ConfigSourceTest {
  private static final String FIRST =
      """
      listen: 0.0.0.0:8080
      mongo: mongodb://127.0.0.1/first
      profiles: profiles
      retention: 400d
      networks: {default: "007", aliases: {a.b: "8", mapping: secret}}
      security:
        tokens:
          - {principal: ops, tokenFile: secret, rights: [admin]}
          - {principal: feed, token: "$${NOT_A_VARIABLE}", rights: [put]}
          - {principal: guest, token: ${MESOHUB_UNSET:-from-a-default}, rights: [read]}
      federation: {policies: {"8": private}}
      senders: {listen: "0.0.0.0:8090", stations: [{network: n, station: s, keyFile: secret}]}
      """;

  @TempDir Path folder;

  private ConfigSource member(String id, String yaml) throws Exception {
    Path home = Files.createDirectories(folder.resolve(id));
    var source =
        new ConfigSource(
            Files.writeString(home.resolve("node.yaml"), yaml),
            Map.of("data", home.resolve("data").toString()));
    Certified authority =
        Authority.create("test", Instant.now(), Duration.ofDays(1), new SecureRandom()).certified();
    source.member().writeAuthority(authority.certificatePem(), authority.keyPem());
    source
        .member()
        .writeRecord(
            MemberFolder.withMembers(
                MemberRecord.newBuilder()
                    .setClusterId("west")
                    .setNode(id)
                    .setListen("0.0.0.0:8081")
                    .build(),
                2,
                List.of(
                    new Member("a", 1, "::1", 5701, 7201, 7301, "[::1]:8080", true),
                    new Member("b", 2, "::1", 5702, 7202, 7302, "[::1]:8081", true))));
    return source;
  }

  private ConfigSource.Loaded first(String secret) throws Exception {
    Files.createDirectories(folder.resolve("a/profiles"));
    Files.writeString(folder.resolve("a/secret"), secret);
    return member("a", FIRST).readForStart();
  }

  @Test
  void a_member_inherits_shared_keys_even_over_the_template() throws Exception {
    ConfigSource.Loaded first = first("secret-in-a-file");
    ConfigSource second = member("b", Files.readString(Path.of("conf/node.yaml")));
    second.member().writeShared(first.shared());
    Files.delete(folder.resolve("a/secret"));

    NodeConfig config = second.readForStart().config();

    assertThat(config.nodeId()).isEqualTo("b");
    assertThat(config.tokens())
        .extracting(NodeConfig.Token::secret)
        .containsExactly("secret-in-a-file", "${NOT_A_VARIABLE}", "from-a-default");
    assertThat(config)
        .extracting("networks", "federation", "retention")
        .containsExactly(
            first.config().networks(), first.config().federation(), Duration.ofDays(400));
    assertThat(config.profiles()).isDirectory().startsWith(folder.resolve("b"));
    assertThat(config.senders().listen()).hasToString("0.0.0.0:8190");
    assertThat(config.mongoUri()).isNull();
    assertThat(second.overridden()).contains("security", "federation");
    assertThat(Files.getPosixFilePermissions(second.member().file("")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void a_member_passes_on_what_it_has_inherited() throws Exception {
    SharedConfiguration shared = first("secret-in-a-file").shared();
    ConfigSource second = member("b", "");
    second.member().writeShared(shared);

    assertThat(second.readForStart().shared())
        .isEqualTo(shared.toBuilder().clearOriginal().build());
    assertThat(second.read().config().listen()).hasToString("0.0.0.0:8081");
    assertThat(first("another-secret").shared().getYaml()).isNotEqualTo(shared.getYaml());
  }

  @Test
  void another_configuration_is_read_without_replacing_the_copy() throws Exception {
    SharedConfiguration former = first("secret-in-a-file").shared();
    ConfigSource second = member("b", "");
    second.member().writeShared(former);
    second.readForStart();

    NodeConfig next = second.readWith(first("another-secret").shared()).config();

    assertThat(next.tokens().get(0).secret()).isEqualTo("another-secret");
    assertThat(second.read().shared().getYaml()).isEqualTo(former.getYaml());
  }

  @Test
  void every_key_is_either_shared_or_known_to_be_local() throws Exception {
    Map<String, Object> template = new Yaml().load(Files.readString(Path.of("conf/node.yaml")));
    assertThat(template.keySet())
        .filteredOn(key -> !SharedKeys.ALL.contains(key))
        .isSubsetOf(
            "node",
            "cluster",
            "tls",
            "data",
            "listen",
            "plain",
            "mongo",
            "mongoFrom",
            "capacity",
            "limits",
            "cache",
            "compaction",
            "tuning",
            "http",
            "log");
  }

  @Test
  void a_damaged_record_does_not_make_a_standalone_node() throws Exception {
    ConfigSource source = member("b", "");
    Files.write(source.member().file("record"), new byte[0]);
    assertThatThrownBy(source::read)
        .hasMessageContaining("member")
        .isInstanceOf(ConfigException.class);
  }

  @Test
  void a_member_also_inherits_the_defaults_of_the_first() throws Exception {
    SharedConfiguration shared = member("a", "").readForStart().shared();
    ConfigSource second =
        member("b", "retention: 30d\nsecurity: {anonymous: [read]}\ncluster: {replication: 1}");
    second.member().writeShared(shared);

    ConfigSource.Loaded loaded = second.readForStart();

    assertThat(loaded.config().retention()).isNull();
    assertThat(loaded.config().access().anonymousRead()).isFalse();
    assertThat(loaded.shared()).isEqualTo(shared.toBuilder().clearOriginal().build());
    assertThat(second.overridden()).containsOnly("retention", "security", "cluster.replication");
  }

  @Test
  void a_plaintext_cluster_shares_nothing() throws Exception {
    String yaml =
        """
        tls: {plaintext: true}
        retention: 400d
        cluster:
          id: west
          members:
            - {id: node1, number: 1, host: 127.0.0.1, discoveryPort: 1, busPort: 2, internalPort: 3, public: "127.0.0.1:8080"}
        """;
    assertThat(member("a", yaml).read().shared().getYaml()).isEmpty();
  }

  @Test
  void listen_follows_a_renumbered_host() {
    var record = MemberRecord.newBuilder().setNode("a").setListen("192.0.2.1:8080").build();
    for (String host : List.of("192.0.2.1", "192.0.2.2")) {
      record =
          MemberFolder.withMembers(
              record, 1, List.of(new Member("a", 1, host, 5701, 7201, 7301, host + ":8080", true)));
    }
    assertThat(record.getListen()).isEqualTo("192.0.2.2:8080");
  }

  @Test
  void a_member_started_without_its_file_still_reads_it() throws Exception {
    ConfigSource.Loaded first = first("secret-in-a-file");
    var bare = ConfigSource.open(null, Map.of("data", first.config().data().toString()));
    assertThat(bare.readForStart().shared().getYaml()).isEqualTo(first.shared().getYaml());
    Files.delete(folder.resolve("a/node.yaml"));
    assertThatThrownBy(bare::readForStart).hasMessageContaining("check --config");
    assertThatThrownBy(() -> ConfigSource.open(null, bare.options()))
        .hasMessageContaining("give --config");
  }

  @Test
  void a_pipe_is_read_once() throws Exception {
    Path pipe = folder.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    Process writer =
        new ProcessBuilder("sh", "-c", "echo 'retention: 9d' >pipe")
            .directory(folder.toFile())
            .start();
    ConfigSource source = ConfigSource.open(pipe, Map.of("data", folder.toString()));
    Files.delete(pipe);
    writer.destroy();
    assertThat(source.own("retention")).isEqualTo("9d");
    assertThat(source.readForStart().config().retention()).isEqualTo(Duration.ofDays(9));
  }
}
