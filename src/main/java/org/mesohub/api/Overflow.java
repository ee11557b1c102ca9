package org.mesohub.api;

import java.util.List;
import java.util.SortedSet;
import java.util.function.Supplier;
import org.mesohub.observation.Column;
import org.mesohub.storage.segment.VersionCursor;

/** Redirects puts to peers when this cluster is full. Thread-safe. */
public interface Overflow {
  /** Without overflow peers. */
  Overflow NONE =
      new Overflow() {
        @Override
        public boolean isOpen() {
          return false;
        }

        @Override
        public PutOutcome put(Surplus put) {
          throw ApiException.overloaded("no other cluster accepts overflow puts");
        }
      };

  /** Whether this node leads and has an overflow peer, reachable or not. */
  boolean isOpen();

  /**
   * Stores a put in the first peer that accepts it, and records that destination before sending the
   * rows. Blocks. Fails as OVERLOADED if no peer stored it, and as INDETERMINATE if one may have.
   */
  PutOutcome put(Surplus put);

  /**
   * A put that exceeds this cluster's capacity.
   *
   * @param options as sent by the client
   * @param networks of all rows
   * @param columns of all rows, ascending
   * @param rows opens a new cursor on each call: in key order, equal keys in arrival order
   */
  record Surplus(
      PutOptions options,
      SortedSet<String> networks,
      List<Column> columns,
      Supplier<VersionCursor> rows) {}
}
