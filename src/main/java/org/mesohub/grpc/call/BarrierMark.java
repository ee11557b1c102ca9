package org.mesohub.grpc.call;

import io.vertx.core.MultiMap;
import java.util.UUID;
import org.mesohub.api.Caller;

/** Marks a request for which this node has passed a read barrier, so that its reads need none. */
public final class BarrierMark {
  private static final String HEADER = "mesohub-barrier";

  /** Never leaves this process, so no client can set it. */
  private static final String VALUE = UUID.randomUUID().toString();

  private BarrierMark() {}

  public static void set(MultiMap headers) {
    headers.set(HEADER, VALUE);
  }

  public static Caller applyTo(Caller caller, MultiMap headers) {
    return VALUE.equals(headers.get(HEADER)) ? caller.afterBarrier() : caller;
  }
}
