package org.mesohub.node.model;

import java.util.Map;

/** Converts between {@code NETWORK/ID} and its parts. */
final class Ids {
  private Ids() {}

  static String bare(String id) {
    return id.substring(id.indexOf('/') + 1);
  }

  static String network(String id) {
    return id.substring(0, id.indexOf('/'));
  }

  /** The station of a line of a table. */
  static String of(Map<String, String> line) {
    return line.get("network") + "/" + line.get("station");
  }
}
