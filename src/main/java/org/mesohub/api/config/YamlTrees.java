package org.mesohub.api.config;

import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads and combines parsed YAML without changing it. A key without a value counts as absent. */
final class YamlTrees {
  private YamlTrees() {}

  /** The value at a dotted path. */
  static @Nullable Node get(@Nullable Node root, String path) {
    String[] keys = path.split("\\.", 2);
    if (root instanceof MappingNode mapping) {
      for (NodeTuple pair : mapping.getValue()) {
        if (text(pair.getKeyNode()).equals(keys[0]) && !isAbsent(pair.getValueNode())) {
          return keys.length == 1 ? pair.getValueNode() : get(pair.getValueNode(), keys[1]);
        }
      }
    }
    return null;
  }

  /** Empty unless the node is a scalar. */
  static String text(@Nullable Node node) {
    return node instanceof ScalarNode scalar ? scalar.getValue() : "";
  }

  /** The tree of maps, lists and scalars. */
  static Node of(Object value) {
    return new Yaml().represent(value);
  }

  /** The tree that has only one value, at a dotted path. */
  static Node at(String path, Node value) {
    String[] keys = path.split("\\.", 2);
    return mapping(
        List.of(new NodeTuple(of(keys[0]), keys.length == 1 ? value : at(keys[1], value))), value);
  }

  /** Merges mappings by key. Any other value of the upper tree replaces that of the lower. */
  static Node merge(@Nullable Node lower, Node upper) {
    if (!(lower instanceof MappingNode below && upper instanceof MappingNode above)) {
      return lower != null && isAbsent(upper) ? lower : upper;
    }
    List<NodeTuple> rest = new ArrayList<>(below.getValue());
    List<NodeTuple> merged = new ArrayList<>();
    for (NodeTuple pair : above.getValue()) {
      Node key = pair.getKeyNode();
      int same = rest.stream().map(one -> text(one.getKeyNode())).toList().indexOf(text(key));
      Node replaced = same < 0 ? null : rest.remove(same).getValueNode();
      merged.add(new NodeTuple(key, merge(replaced, pair.getValueNode())));
    }
    merged.addAll(rest);
    return mapping(merged, upper);
  }

  /** A copy without the value at a dotted path. */
  static Node without(Node root, String path) {
    if (!(root instanceof MappingNode mapping)) {
      return root;
    }
    String[] keys = path.split("\\.", 2);
    List<NodeTuple> pairs = new ArrayList<>();
    for (NodeTuple pair : mapping.getValue()) {
      if (!text(pair.getKeyNode()).equals(keys[0])) {
        pairs.add(pair);
      } else if (keys.length > 1) {
        pairs.add(new NodeTuple(pair.getKeyNode(), without(pair.getValueNode(), keys[1])));
      }
    }
    return mapping(pairs, root);
  }

  /** A copy in which a function has replaced the scalars whose dotted paths match a pattern. */
  static Node replace(Node node, String path, Pattern paths, UnaryOperator<String> change) {
    if (node instanceof MappingNode mapping) {
      List<NodeTuple> pairs = new ArrayList<>();
      for (NodeTuple pair : mapping.getValue()) {
        String child = path + "." + text(pair.getKeyNode());
        pairs.add(
            new NodeTuple(pair.getKeyNode(), replace(pair.getValueNode(), child, paths, change)));
      }
      return mapping(pairs, node);
    }
    if (node instanceof SequenceNode list) {
      List<Node> items =
          list.getValue().stream().map(item -> replace(item, path, paths, change)).toList();
      return new SequenceNode(Tag.SEQ, items, list.getFlowStyle());
    }
    return isAbsent(node) || !paths.matcher(path).matches() ? node : of(change.apply(text(node)));
  }

  static String write(Node root) {
    var text = new StringWriter();
    new Yaml().serialize(root, text);
    return text.toString();
  }

  private static boolean isAbsent(Node node) {
    return Tag.NULL.equals(node.getTag());
  }

  private static Node mapping(List<NodeTuple> pairs, Node position) {
    return new MappingNode(
        Tag.MAP, true, pairs, position.getStartMark(), null, DumperOptions.FlowStyle.BLOCK);
  }
}
