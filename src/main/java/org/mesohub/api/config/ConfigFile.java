package org.mesohub.api.config;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Members;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Reads configuration files. Only the tree of nodes is built, never Java objects, so that each
 * value keeps its line and its text ({@code 127.0.0.1:8080} and {@code 1_0} mean what they say).
 */
public final class ConfigFile {
  /** Longest file accepted; far above any real one, small against the heap. */
  private static final int FILE_BYTES_MAX = 1 << 20;

  /** Deepest nesting accepted; real files need 4. */
  private static final int DEPTH_MAX = 16;

  private ConfigFile() {}

  /** What a node does without any configuration, its data in {@code ./data}. */
  public static NodeConfig defaults() {
    try {
      return parse("defaults", "", Path.of(""));
    } catch (ConfigException e) {
      throw new IllegalStateException("the defaults are valid", e);
    }
  }

  /**
   * Reads a file. Relative paths inside it are relative to the working folder for {@code data}, and
   * to the file for token files.
   *
   * @throws ConfigException with every problem, also when the file cannot be read
   */
  public static NodeConfig read(Path file) throws ConfigException {
    return new ConfigSource(file, Map.of()).read().config();
  }

  /**
   * Who a file names as the members of its cluster, which is all that others need of it: the
   * certificates and tokens of the node may be on its own machine only.
   *
   * @return null when it names none
   * @throws ConfigException with what is wrong about them
   */
  public static @Nullable Members members(Path file) throws ConfigException {
    var variables = new EnvironmentValues(System.getenv(), unused -> {});
    Node root = tree(file.toString(), text(file), variables, new ArrayList<>());
    return interpret(file.toString(), root, new ConfigReader(Path.of(""))::members);
  }

  static String text(Path file) throws ConfigException {
    try {
      if (Files.size(file) > FILE_BYTES_MAX) {
        throw problem(file, "larger than " + Units.formatSize(FILE_BYTES_MAX));
      }
      return Files.readString(file, StandardCharsets.UTF_8);
    } catch (CharacterCodingException e) {
      throw problem(file, "is not UTF-8 text; save it as UTF-8");
    } catch (IOException e) {
      throw problem(file, "cannot be read (" + e + "); check --config and the file's permissions");
    }
  }

  /**
   * Parses a configuration.
   *
   * @param source what to call the text in messages
   * @param folder folder that token files are relative to
   */
  public static NodeConfig parse(String source, String text, Path folder) throws ConfigException {
    return parse(source, text, folder, System.getenv());
  }

  static NodeConfig parse(String source, String text, Path folder, Map<String, String> environment)
      throws ConfigException {
    return interpret(source, tree(source, text, environment), new ConfigReader(folder)::read);
  }

  /** The YAML, with the values of its environment variables; null if it is empty. */
  static @Nullable Node tree(String source, String text, Map<String, String> environment)
      throws ConfigException {
    var problems = new ArrayList<ConfigProblem>();
    return tree(source, text, new EnvironmentValues(environment, problems::add), problems);
  }

  private static @Nullable Node tree(
      String source, String text, EnvironmentValues variables, List<ConfigProblem> problems)
      throws ConfigException {
    Node root = null;
    try {
      Node masked = compose(variables.mask(text));
      root = masked == null ? null : variables.expand(masked);
    } catch (MarkedYAMLException e) {
      int line = e.getProblemMark() == null ? 0 : e.getProblemMark().getLine() + 1;
      // An unquoted secret that begins with * or ! is taken for an alias or a tag.
      String problem =
          String.valueOf(e.getProblem())
              .replaceFirst("(undefined alias|undefined tag handle|tag is not allowed).*", "$1");
      problems.add(new ConfigProblem(line, "", "not valid YAML: " + problem));
    } catch (YAMLException e) {
      problems.add(new ConfigProblem(0, "", "not valid YAML: " + e.getMessage()));
    }
    if (!problems.isEmpty()) {
      // A line may refer to an unset variable twice.
      throw new ConfigException(source, problems.stream().distinct().toList());
    }
    return root;
  }

  static <T extends @Nullable Object> T interpret(
      String source, @Nullable Node root, Function<Section, T> read) throws ConfigException {
    var problems = new ArrayList<ConfigProblem>();
    T config = read.apply(new Section("", root, problems));
    if (!problems.isEmpty()) {
      problems.replaceAll(SenderReader::withoutKey);
      problems.sort(Comparator.comparingInt(ConfigProblem::line));
      throw new ConfigException(source, problems);
    }
    return config;
  }

  /**
   * Reads the settings of one peer by the rules of the list {@code peers}.
   *
   * @param item its keys: texts, lists of texts, or keys again
   * @param cluster name of this cluster
   * @param others that are peers as well
   */
  public static NodeConfig.Peer peer(
      Map<String, Object> item, String cluster, List<NodeConfig.Peer> others)
      throws ConfigException {
    var problems = new ArrayList<ConfigProblem>();
    Node node = new Yaml().represent(item);
    NodeConfig.Peer peer =
        new ConfigReader(Path.of("")).peer(new Section("", node, problems), cluster, others);
    if (peer == null || !problems.isEmpty()) {
      throw new ConfigException("peer", problems);
    }
    return peer;
  }

  /** Reads one token by the rules of the list {@code security.tokens}. */
  public static NodeConfig.Token token(Map<String, Object> item) throws ConfigException {
    var problems = new ArrayList<ConfigProblem>();
    Node node = new Yaml().represent(Map.of("tokens", List.of(item)));
    var tokens = new SecurityReader(Path.of("")).tokens(new Section("", node, problems));
    if (!problems.isEmpty()) {
      throw new ConfigException("token", problems);
    }
    return tokens.get(0);
  }

  /** The file that marks a data folder whose log has had tokens. It is read before the log. */
  public static Path tokenMarker(Path data) {
    return data.resolve("tokens-required");
  }

  static @Nullable Node compose(String text) {
    var options = new LoaderOptions();
    options.setCodePointLimit(FILE_BYTES_MAX);
    options.setNestingDepthLimit(DEPTH_MAX);
    options.setMaxAliasesForCollections(0);
    return new Yaml(new SafeConstructor(options)).compose(new java.io.StringReader(text));
  }

  static ConfigException problem(Path file, String message) {
    return new ConfigException(file.toString(), List.of(new ConfigProblem(0, "", message)));
  }
}
