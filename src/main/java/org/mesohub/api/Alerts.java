package org.mesohub.api;

import org.mesohub.Internal;

/** SKELETON. */
@Internal(shared = true)
public interface Alerts {
  Alerts NONE = new Alerts() {};
}
