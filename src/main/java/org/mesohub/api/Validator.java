package org.mesohub.api;

import io.vertx.core.Future;
import java.util.List;

/**
 * Lets the result of one read that queries peers be cached, under a tag of their state. A tag never
 * recurs once that state has changed. So a result that was computed after a tag was issued is
 * current for as long as the peers confirm that tag.
 */
public interface Validator {
  /**
   * Returns the tag; empty if a peer gives none. Never fails.
   *
   * @param confirm whether it must have been issued after the read was prepared
   */
  Future<String> tag(boolean confirm);

  /** Whether the result may be cached; call it after the last row. */
  boolean isStorable();

  /** Keeps the result out of the cache, because it depends on more than the tag covers. */
  void discard();

  /** Takes the outcomes of a result that was made without beginning the read. */
  default void observe(List<PeerOutcome> outcomes) {}

  /** One tag for several; empty if one of them is. */
  static Future<String> join(List<Future<String>> tags) {
    return Future.all(tags)
        .map(all -> all.<String>list())
        .map(all -> all.contains("") ? "" : all.toString());
  }
}
