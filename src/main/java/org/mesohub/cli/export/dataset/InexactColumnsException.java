package org.mesohub.cli.export.dataset;

import java.util.Set;

/** Some columns have values that a double cannot hold, so the schema must change. */
public final class InexactColumnsException extends Exception {
  private static final long serialVersionUID = 1;

  private final transient Set<String> names;

  InexactColumnsException(Set<String> names) {
    super("too many digits for a double in " + names);
    this.names = Set.copyOf(names);
  }

  public Set<String> names() {
    return names;
  }
}
