package org.mesohub.node.service;

import java.util.function.Function;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutSession;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.input.objects.LocalObjects;
import org.mesohub.input.objects.ObjectIndexKeeper;
import org.mesohub.input.objects.ObjectParts;
import org.mesohub.support.heap.HeapPlan;

/**
 * The object storage components of a node.
 *
 * @param keeper for the background thread
 * @param keepsSources whether files of observations are kept, too
 */
public record ObjectModule(LocalObjects local, ObjectIndexKeeper keeper, boolean keepsSources) {
  public static ObjectModule of(ObjectParts parts, NodeConfig.Objects config) {
    var keeper = new ObjectIndexKeeper(parts, config.uploadGrace().toNanos() / 1_000);
    return new ObjectModule(
        new LocalObjects(parts, keeper, HeapPlan.HEAP_BYTES), keeper, config.keepSources());
  }

  /** Opens a put whose input is kept as it is, if this node does that. */
  PutSession put(PutOptions options, Function<PutOptions, PutSession> rows) {
    return keepsSources && !options.dryRun()
        ? new ArchivingPutSession(told(), options, rows)
        : rows.apply(options);
  }

  /** Objects for clients. */
  ObjectApi told() {
    return new ErrorMappingObjects(local);
  }

  /** The same from this node's state as it is. */
  ObjectModule asItIs() {
    return new ObjectModule(local.asItIs(), keeper, keepsSources);
  }
}
