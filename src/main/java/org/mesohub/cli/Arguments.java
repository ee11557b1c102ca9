package org.mesohub.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Brings a command line into the order the parser wants. */
final class Arguments {
  /** The connection options, which may precede a command or a subcommand. Each takes a value. */
  private static final Set<String> GLOBAL = Set.of("--node", "--token", "--ca", "--timeout");

  private Arguments() {}

  /**
   * Moves connection options behind the command and its subcommand. No arguments mean {@code
   * serve}.
   */
  static List<String> commandFirst(String[] args) {
    if (args.length == 0) {
      return List.of("serve");
    }
    var ordered = new ArrayList<>(List.of(args));
    var moved = new ArrayList<String>();
    for (int word = 0; ; word++) {
      int next = word;
      while (next < ordered.size() && GLOBAL.contains(ordered.get(next).replaceFirst("=.*", ""))) {
        next += GLOBAL.contains(ordered.get(next)) ? 2 : 1;
      }
      if (next >= ordered.size() || !ordered.get(next).matches("[a-z][a-z-]*")) {
        break;
      }
      moved.addAll(ordered.subList(word, next));
      ordered.subList(word, next).clear();
    }
    int end = ordered.indexOf("--"); // no options come after it
    ordered.addAll(end < 0 ? ordered.size() : end, moved);
    return ordered;
  }
}
