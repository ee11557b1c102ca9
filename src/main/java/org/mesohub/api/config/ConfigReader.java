package org.mesohub.api.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Right;
import org.mesohub.storage.placement.Members;
import org.mesohub.support.tls.PublicTls;

/** The keys, their defaults and their bounds: turns sections of the file into records. */
record ConfigReader(Path folder, boolean getsFirstToken) {
  private static final int NODE_NUMBER_MAX = 1_000_000;
  private static final int URI_CHARS_MAX = 4_096;
  private static final long MIB = 1L << 20;
  private static final long GIB = 1L << 30;
  private static final long TIB = 1L << 40;

  /** Old puts of ten years are a few hundred GiB; one put past this is a mistake. */
  private static final ValueSyntax<Long> PUT_BYTES = ValueSyntax.size(MIB, TIB);

  private static final ValueSyntax<Long> CAPACITY = ValueSyntax.size(64 * MIB, 1_024 * TIB);
  private static final ValueSyntax<Duration> RETENTION =
      ValueSyntax.duration(Duration.ofDays(1), Duration.ofDays(100_000));
  private static final ValueSyntax<HostPort> HOST_PORT =
      new ValueSyntax<>("host:port, such as 127.0.0.1:8080 or [::1]:8080", HostPort::parse);
  private static final ValueSyntax<String> ALLOWED_HOST =
      ValueSyntax.matching(
          "a host name without scheme and port, such as wx.example.org, \"*.example.org\" or \"*\"",
          "\\*|(\\*\\.)?[A-Za-z0-9_][A-Za-z0-9._-]{0,252}");
  private static final ValueSyntax<History> HISTORY =
      new ValueSyntax<>("all, none, or a number of days such as 30d", History::parse);
  private static final ValueSyntax<String> MONGO_URI =
      new ValueSyntax<>(
          "a URI that starts with mongodb:// or mongodb+srv://",
          text ->
              text.length() <= URI_CHARS_MAX && text.matches("mongodb(\\+srv)?://\\S+")
                  ? Optional.of(text)
                  : Optional.empty(),
          true);

  ConfigReader(Path folder) {
    this(folder, false);
  }

  NodeConfig read(Section root) {
    Section node = root.section("node");
    String nodeId = nodeId(node);
    int nodeNumber = nodeNumber(node);
    Section tls = root.section("tls");
    var files = new PublicTlsReader(folder);
    PublicTls secure = files.identity(tls.section("public"));
    HostPort plain = root.optional("plain", HOST_PORT);
    if (plain != null && secure == null) {
      root.problem(
          "plain", "given, but the public port does not use TLS; expected tls.public with it");
    }
    Section security = root.section("security");
    List<NodeConfig.Token> tokens = new SecurityReader(folder).tokens(security);
    NodeConfig.Access access = SecurityReader.access(security);
    List<String> allowedHosts = List.copyOf(security.values("allowedHosts", ALLOWED_HOST));
    security.end();
    Path data = root.value("data", Path.of("data"), ValueSyntax.PATH);
    boolean hasStoredTokens = getsFirstToken || Files.exists(ConfigFile.tokenMarker(data));
    boolean closed = !tokens.isEmpty() || access.anonymousRead() || hasStoredTokens;
    NodeConfig.Cluster cluster =
        new ClusterReader(folder, nodeId, nodeNumber, closed)
            .read(root.section("cluster"), tls, NODE_NUMBER_MAX);
    // A new member receives the stored tokens from the others, and refuses all callers until then.
    boolean mayHaveStoredTokens =
        hasStoredTokens
            || (cluster.tls() != null
                && cluster.members() != null
                && cluster.members().all().size() > 1);
    Path profiles = root.optional("profiles", ValueSyntax.PATH);
    var config =
        new NodeConfig(
            nodeId,
            nodeNumber,
            cluster,
            data,
            root.value("listen", new HostPort("127.0.0.1", 8080), HOST_PORT),
            secure,
            plain,
            root.optional("mongo", MONGO_URI),
            tokens,
            root.value("history", History.ALL, HISTORY),
            Objects.requireNonNullElse(root.optional("capacity", CAPACITY), Long.MAX_VALUE),
            root.optional("retention", RETENTION),
            NetworkReader.read(root.section("networks")),
            root.map("owner", ValueSyntax.ID, ValueSyntax.ID),
            root.read("limits", ConfigReader::limits),
            root.read("cache", ConfigReader::cache),
            root.read("compaction", ConfigReader::compaction),
            metrics(root.section("metrics"), tokens, mayHaveStoredTokens),
            new FederationReader(new SecurityReader(folder)::secret, files)
                .read(root, cluster.id()),
            root.read("objects", ConfigReader::objects),
            allowedHosts,
            root.read("http", ConfigReader::http),
            access,
            root.read("log", this::log),
            profiles == null ? null : folder.resolve(profiles),
            AlertReader.read(root, folder),
            SenderReader.read(root, folder),
            MqttReader.read(root, folder),
            root.read("tuning", ConfigReader::tuning),
            root.optional("mongoFrom", MONGO_URI));
    if (!config.listen().isLoopback() && config.isOpen() && !mayHaveStoredTokens) {
      root.problem(
          "listen",
          "'"
              + config.listen()
              + "' can be reached from other machines, but security.tokens is empty, so anyone"
              + " could write and delete; expected at least one token there, or a loopback"
              + " address such as 127.0.0.1:8080, where mesohub token create can store the first");
    }
    if (plain != null && !plain.isLoopback() && config.isOpen() && !mayHaveStoredTokens) {
      root.problem(
          "plain",
          "'"
              + plain
              + "' can be reached from other machines, but security.tokens is empty; expected a"
              + " token there, or a loopback address");
    }
    node.end();
    root.end();
    return config;
  }

  private static String nodeId(Section node) {
    return node.value("id", "node1", ValueSyntax.ID);
  }

  private static int nodeNumber(Section node) {
    return node.value("number", 1, ValueSyntax.integer(0, NODE_NUMBER_MAX));
  }

  /** The members of the cluster alone; null when there are none. */
  @Nullable Members members(Section root) {
    Section node = root.section("node");
    Section cluster = root.section("cluster");
    return new ClusterReader(folder, nodeId(node), nodeNumber(node), false)
        .members(cluster, cluster.optional("id", ValueSyntax.ID), NODE_NUMBER_MAX);
  }

  /** An item of {@code peers} alone; null when it is wrong. */
  NodeConfig.@Nullable Peer peer(Section item, String cluster, List<NodeConfig.Peer> others) {
    return new FederationReader(new SecurityReader(folder)::secret, new PublicTlsReader(folder))
        .peer(item, cluster, others);
  }

  private static NodeConfig.Limits limits(Section section) {
    return new NodeConfig.Limits(
        section.value("putBytesMax", 100 * GIB, PUT_BYTES),
        section.value("putsMax", 16, ValueSyntax.integer(1, 1_000)),
        section.value("queriesMax", 64, ValueSyntax.integer(1, 10_000)),
        section.value("putMemory", 64 * MIB, ValueSyntax.size(4 * MIB, 16 * GIB)),
        section.value("cacheMemory", 192 * MIB, ValueSyntax.size(MIB, TIB)));
  }

  private static NodeConfig.Cache cache(Section section) {
    var usual = NodeConfig.Cache.HEAP;
    return new NodeConfig.Cache(
        section.value("enabled", usual.enabled(), ValueSyntax.BOOL),
        section.values("memcached", HOST_PORT),
        section.value("memory", usual.memoryBytes(), ValueSyntax.size(MIB, TIB)),
        section.value("answerMax", usual.answerBytesMax(), ValueSyntax.size(MIB, TIB)),
        section.value("tiles", usual.tileBytes(), ValueSyntax.size(0, TIB)));
  }

  private static NodeConfig.Compaction compaction(Section section) {
    var idle = ValueSyntax.duration(Duration.ofSeconds(1), Duration.ofDays(7));
    return new NodeConfig.Compaction(
        section.value("enabled", true, ValueSyntax.BOOL),
        section.value("idle", Duration.ofSeconds(30), idle));
  }

  private static NodeConfig.Tuning tuning(Section section) {
    var usual = NodeConfig.Tuning.DEFAULT;
    return new NodeConfig.Tuning(
        section.value("warmUp", usual.warmUp(), ValueSyntax.BOOL),
        section.value("commitPacing", usual.commitPacing(), ValueSyntax.BOOL));
  }

  private static NodeConfig.Objects objects(Section section) {
    var usual = NodeConfig.Objects.USUAL;
    var grace = ValueSyntax.duration(Duration.ofMinutes(1), Duration.ofDays(30));
    return new NodeConfig.Objects(
        section.value("keepSources", usual.keepSources(), ValueSyntax.BOOL),
        section.value("uploadGrace", usual.uploadGrace(), grace));
  }

  private static NodeConfig.Http http(Section section) {
    NodeConfig.Http defaults = NodeConfig.Http.DEFAULT;
    return new NodeConfig.Http(
        section.value("allowPartial", defaults.allowPartial(), ValueSyntax.BOOL),
        section.value("spool", defaults.spoolBytes(), ValueSyntax.size(1L << 20, 1L << 40)),
        section.value("mapTiles", defaults.mapTiles(), ValueSyntax.TILE_URL),
        section.value("mapAttribution", defaults.mapAttribution(), ValueSyntax.text(200)));
  }

  private static NodeConfig.Metrics metrics(
      Section section, List<NodeConfig.Token> tokens, boolean mayHaveStoredTokens) {
    var metrics =
        new NodeConfig.Metrics(
            section.value("enabled", true, ValueSyntax.BOOL),
            section.value("requireToken", false, ValueSyntax.BOOL));
    if (metrics.requireToken()
        && !mayHaveStoredTokens
        && tokens.stream()
            .noneMatch(one -> one.rights().contains(Right.READ) && one.networks().isEmpty())) {
      section.problem(
          "requireToken",
          "true, but no token may read the metrics; expected an entry of security.tokens with the right read and without networks");
    }
    section.end();
    return metrics;
  }

  private NodeConfig.Log log(Section section) {
    Path audit = section.optional("audit", ValueSyntax.PATH);
    return new NodeConfig.Log(
        section.value(
            "level",
            NodeConfig.Log.DEFAULT.level(),
            ValueSyntax.oneOf("error", "warn", "info", "debug", "trace")),
        section.value("format", "text", ValueSyntax.oneOf("text", "json")).equals("json"),
        audit == null ? null : folder.resolve(audit));
  }
}
