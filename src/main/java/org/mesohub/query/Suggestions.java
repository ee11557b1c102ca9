package org.mesohub.query;

import java.util.List;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.query.filter.VariableResolver;

/** Known names near to one that is not known, for messages. */
public final class Suggestions {
  private Suggestions() {}

  /** The three nearest: other names of the same variable, then those with the fewest edits. */
  public static List<String> nearest(String name, List<String> known) {
    return VariableResolver.nearest(name, known);
  }

  /** Whether a text is probably meant to be a name. */
  @Internal(shared = true)
  public static boolean isMisspelling(String text, String name) {
    return VariableResolver.isMisspelling(text, name);
  }

  /** The message for an unknown variable; it also suggests the variables of some columns. */
  @Internal(shared = true)
  public static String unknownVariable(String name, List<Column> stored) {
    return VariableResolver.unknown(name, stored);
  }

  /** The Levenshtein distance. */
  @Internal(shared = true)
  public static int editDistance(String a, String b) {
    return VariableResolver.edits(a, b);
  }
}
