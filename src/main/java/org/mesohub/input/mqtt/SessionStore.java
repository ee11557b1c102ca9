package org.mesohub.input.mqtt;

import io.vertx.core.Future;
import java.util.List;

/**
 * Small replicated values by name, which a new leader takes over. Futures complete on the caller's
 * context.
 */
public interface SessionStore {
  /** The latest value; empty if there is none. Fails on a node that does not lead. */
  Future<byte[]> read(String name);

  /** Succeeds when the value is durable. An empty one removes the name. */
  Future<Void> write(String name, byte[] value);

  Future<List<String>> names(String prefix);
}
