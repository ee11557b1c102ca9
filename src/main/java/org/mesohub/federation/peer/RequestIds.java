package org.mesohub.federation.peer;

import java.util.UUID;
import org.mesohub.api.routing.RequestId;

/** Issues the ids of requests to other clusters. */
public final class RequestIds {
  private RequestIds() {}

  public static RequestId random() {
    UUID random = UUID.randomUUID();
    return new RequestId(random.getMostSignificantBits(), random.getLeastSignificantBits());
  }
}
