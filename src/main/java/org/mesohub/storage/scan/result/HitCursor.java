package org.mesohub.storage.scan.result;

import org.jspecify.annotations.Nullable;

/** A cursor over matching rows in key order. Pulled by one thread; may block on storage. */
public interface HitCursor {
  /** The next rows, null at the end. */
  @Nullable Hits next();
}
