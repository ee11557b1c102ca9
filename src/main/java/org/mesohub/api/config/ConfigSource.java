package org.mesohub.api.config;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.proto.internal.v1.MemberRecord;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.support.tls.PeerTls;
import org.slf4j.LoggerFactory;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Where the configuration of a node comes from. Each layer overrides the one before it: the file,
 * the options, the {@link SharedKeys} that the node has inherited, and the membership in its {@link
 * MemberFolder}. The methods block.
 *
 * @param options top-level keys from the command line
 * @param piped the text of a file that can be read only once; null for a regular file
 */
public record ConfigSource(
    @Nullable Path file, Map<String, String> options, @Nullable String piped) {
  /** The discovery port of a member that has its machine to itself. */
  public static final int DISCOVERY_PORT = 5701;

  /** Distance between the ports for consoles of members on one machine. */
  private static final int CONSOLE_PORT_STEP = 100;

  /**
   * @param shared its shared keys; original if they are from the file, not from a local copy
   */
  public record Loaded(NodeConfig config, SharedConfiguration shared) {}

  public ConfigSource(@Nullable Path file, Map<String, String> options) {
    this(file, options, null);
  }

  /** The source of a command, whose file may be absent or a pipe. */
  public static ConfigSource open(@Nullable Path file, Map<String, String> options)
      throws ConfigException {
    String piped = file == null || Files.isRegularFile(file) ? null : ConfigFile.text(file);
    return new ConfigSource(file, options, piped).orLastFile();
  }

  /** The value of a dotted key in the file or the options; empty if it has none. */
  public String own(String key) throws ConfigException {
    return YamlTrees.text(YamlTrees.get(ownTree(), key));
  }

  /** Whether the file lists the members, which the data folder then does not. */
  public boolean listsMembers() throws ConfigException {
    return listsMembers(ownTree());
  }

  private static boolean listsMembers(Node own) {
    return YamlTrees.get(own, "cluster.members") instanceof SequenceNode list
        && !list.getValue().isEmpty();
  }

  /**
   * Whether the node may be given a {@link FirstToken}: its folder is new, and its configuration
   * says nothing about access or members.
   */
  public boolean allowsFirstToken() throws ConfigException, IOException {
    return allowsFirstToken(ownTree());
  }

  private static boolean allowsFirstToken(Node own) throws IOException {
    return Stream.of("security.tokens", "security.anonymous", "cluster.members")
            .noneMatch(key ->
                YamlTrees.get(own, key) instanceof SequenceNode list && !list.getValue().isEmpty())
        && new FirstToken(member(own).data()).isPossible();
  }

  /** Whether the node must get one, because other machines can reach it or a start has failed. */
  public boolean needsFirstToken() throws ConfigException, IOException {
    return needsFirstToken(ownTree());
  }

  private static boolean needsFirstToken(Node own) throws IOException {
    boolean isExposed =
        Stream.of("listen", "plain")
            .flatMap(key -> HostPort.parse(YamlTrees.text(YamlTrees.get(own, key))).stream())
            .anyMatch(address -> !address.isLoopback());
    return (isExposed || new FirstToken(member(own).data()).hash().isPresent())
        && allowsFirstToken(own);
  }

  public MemberFolder member() throws ConfigException {
    return member(ownTree());
  }

  private static MemberFolder member(Node own) {
    return new MemberFolder(
        new Section("", own, new ArrayList<>()).value("data", Path.of("data"), ValueSyntax.PATH));
  }

  /**
   * This source, or else one with the file that a member had: without it, the cluster would lose
   * its tokens.
   */
  private ConfigSource orLastFile() throws ConfigException {
    try {
      MemberRecord record = file == null ? member().read() : null;
      if (record == null || record.getConfigFile().isEmpty()) {
        return this;
      }
      Path last = Path.of(record.getConfigFile());
      if (!Files.isRegularFile(last)) {
        throw ConfigFile.problem(
            last, "was this member's configuration, and is no file now; give --config");
      }
      var sameFolder = new HashMap<>(options);
      sameFolder.put("data", member().data().toString());
      return new ConfigSource(last, sameFolder);
    } catch (IOException e) {
      return this; // reading it reports the cause
    }
  }

  /** Reads the layers, and changes nothing. */
  public Loaded read() throws ConfigException {
    return read(false, null);
  }

  /**
   * Like {@link #read()}, as if the member had inherited other keys. It adds only their files to
   * the member's folder.
   */
  public Loaded readWith(SharedConfiguration shared) throws ConfigException {
    return read(false, shared);
  }

  /** Like {@link #read()}, but first gives an invited member a certificate for its current host. */
  public Loaded readForStart() throws ConfigException {
    return read(true, null);
  }

  private Loaded read(boolean starting, @Nullable SharedConfiguration instead)
      throws ConfigException {
    Node tree = ownTree();
    MemberFolder folder = member(tree);
    String name = toString();
    try {
      MemberRecord record = listsMembers(tree) ? null : folder.read();
      if (instead != null) {
        folder.writeFiles(instead);
      }
      Node inherited = ConfigFile.compose(instead == null ? folder.shared() : instead.getYaml());
      Node local = YamlTrees.of(Map.of());
      if (record != null) {
        if (starting) {
          renew(folder, record);
        }
        local = membership(record, folder.tls(), tree, inherited);
      }
      if (inherited != null) {
        name += " with " + folder.file(MemberFolder.SHARED);
        for (String key : SharedKeys.ALL) { // the first member's defaults are inherited too
          tree = YamlTrees.without(tree, key);
        }
        tree =
            YamlTrees.merge(
                tree, SharedKeys.replaceFiles(inherited, folder.file(""), Path::toString));
      }
      Path base = file == null ? Path.of("") : file.toAbsolutePath().resolveSibling("");
      NodeConfig config =
          ConfigFile.interpret(
              name,
              record == null ? tree : YamlTrees.merge(tree, local),
              new ConfigReader(base, needsFirstToken(tree))::read);
      return new Loaded(
          config,
          // Without TLS, any local process could request the secrets.
          config.cluster().members() == null || config.cluster().tls() == null
              ? SharedConfiguration.getDefaultInstance()
              : SharedKeys.export(tree, base).setOriginal(inherited == null).build());

    } catch (UncheckedIOException e) {
      throw new ConfigException(
          name, List.of(new ConfigProblem(0, "", String.valueOf(e.getMessage()))));
    } catch (IOException | YAMLException e) {
      throw ConfigFile.problem(
          folder.file(""),
          "cannot be used ("
              + e.getClass().getSimpleName()
              + "); check its permissions and the disk, or replace this member");
    }
  }

  private void renew(MemberFolder folder, MemberRecord record) {
    try {
      folder.issueCertificate(MemberFolder.members(record).self(), Instant.now());
      MemberRecord.Builder next = record.toBuilder();
      HostPort.parse(options.getOrDefault("listen", ""))
          .filter(at -> at.port() > 0)
          .ifPresent(at -> next.setListen(at.toString()));
      if (file != null) {
        next.setConfigFile(file.toAbsolutePath().toString());
      }
      folder.writeRecord(next.build());
    } catch (IOException | IllegalArgumentException e) { // a full disk must not prevent the start
      LoggerFactory.getLogger(ConfigSource.class)
          .warn("the certificate in {} was not renewed: {}", folder.file(""), e.toString());
    }
  }

  private static Node membership(
      MemberRecord record, PeerTls tls, Node own, @Nullable Node inherited) {
    Members members = MemberFolder.members(record);
    Member self = members.self();
    String listed =
        members.all().stream()
            .map(EffectiveConfig::member)
            .collect(Collectors.joining(", ", "[", "]"));
    var keys = new HashMap<String, Object>();
    keys.put("cluster.id", record.getClusterId());
    keys.put("listen", record.getListen());
    HostPort.parse(YamlTrees.text(YamlTrees.get(inherited, "senders.listen")))
        .ifPresent(first -> keys.put("senders.listen", consoles(first, self).toString()));
    // Those are only defaults, but a member cannot take another free port at each start.
    keys.replaceAll((key, value) ->
        YamlTrees.get(own, key) instanceof ScalarNode given && !given.getValue().endsWith(":0")
            ? given.getValue()
            : value);
    keys.put("node", Map.of("id", self.id(), "number", self.number()));
    keys.put("tls.certificate", tls.certificate().toString());
    keys.put("tls.key", tls.key().toString());
    keys.put("tls.authority", tls.authority().toString());
    keys.put("tls.plaintext", false);
    Node tree = YamlTrees.at("cluster.members", Objects.requireNonNull(ConfigFile.compose(listed)));
    for (var key : keys.entrySet()) {
      tree = YamlTrees.merge(tree, YamlTrees.at(key.getKey(), YamlTrees.of(key.getValue())));
    }
    return tree;
  }

  private static HostPort consoles(HostPort first, Member self) {
    return new HostPort(
        first.isLoopback() || first.isWildcard() ? first.host() : self.host(),
        first.port() == 0
            ? 0
            : first.port() + CONSOLE_PORT_STEP * (self.discoveryPort() - DISCOVERY_PORT));
  }

  /** The keys of the file that are ignored, because the node inherits them. */
  public List<String> overridden() throws ConfigException, IOException {
    Node own = ownTree();
    return member(own).shared().isEmpty()
        ? List.of()
        : SharedKeys.ALL.stream().filter(key -> YamlTrees.get(own, key) != null).toList();
  }

  private Node ownTree() throws ConfigException {
    Node tree =
        file == null
            ? null
            : ConfigFile.tree(
                toString(), piped == null ? ConfigFile.text(file) : piped, System.getenv());
    boolean isMalformed =
        tree != null && !(tree instanceof MappingNode) && !Tag.NULL.equals(tree.getTag());
    return tree != null && (options.isEmpty() || isMalformed)
        ? tree
        : YamlTrees.merge(tree, YamlTrees.of(options));
  }

  @Override
  public String toString() {
    return file == null ? "the options" : file.toString();
  }
}
