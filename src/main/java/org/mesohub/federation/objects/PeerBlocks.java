package org.mesohub.federation.objects;

import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ObjectApi.Blocks;
import org.mesohub.api.ObjectApi.Item;
import org.mesohub.api.ObjectApi.Part;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.federation.objects.ObjectLocator.Holder;
import org.mesohub.federation.objects.ObjectLocator.Requester;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerStream;
import org.mesohub.grpc.ObjectCodec;
import org.mesohub.proto.v1.ObjectPart;
import org.mesohub.proto.v1.RelayedObject;
import org.mesohub.storage.segment.CorruptChunkException;
import org.mesohub.storage.segment.object.BlockProof;
import org.mesohub.storage.segment.object.ObjectContent;

/**
 * Streams the blocks of an object from other clusters, verifying each before it is returned. When a
 * cluster fails, the read resumes at the next block, from the next cluster with the same content or
 * once more from the same. Confined to one context.
 */
final class PeerBlocks implements Blocks {
  /** At most these precede a block: the object's metadata, group hashes and block hashes. */
  private static final int METADATA_MESSAGES_MAX = 3;

  private final List<Holder> holders;
  private final long end;
  private final ObjectLocator peers;
  private final Requester requester;
  private final BlockProof proof;
  private @Nullable PeerStream<RelayedObject, ObjectPart> stream;
  private int holderIndex;

  /** Messages since the last block. */
  private int metadataMessages;

  /** Failures since the last block. */
  private int failures;

  private boolean closed;

  /**
   * @param holders at least one, all with identical content
   * @param end the exclusive end index, which is capped at the number of blocks
   */
  PeerBlocks(ObjectLocator peers, Requester requester, List<Holder> holders, long first, long end) {
    this.peers = peers;
    this.requester = requester;
    this.holders = holders;
    Item object = object();
    this.end = Math.min(end, new ObjectContent(object.size(), object.hash(), 0).blocks());
    this.proof = new BlockProof(object.size(), object.hash(), first);
  }

  @Override
  public Item object() {
    return holders.get(0).object();
  }

  @Override
  public Future<@Nullable Part> next() {
    return proof.next() >= end
        ? Future.succeededFuture(null)
        : Future.<Void>succeededFuture().compose(now -> pull()).recover(this::failOver);
  }

  private Future<@Nullable Part> pull() {
    PeerStream<RelayedObject, ObjectPart> source = stream;
    if (source == null) {
      source = open(holders.get(holderIndex));
      stream = source;
    }
    return peers
        .newBudget(requester)
        .await(source.next(), "the next block has not arrived")
        .compose(this::accept);
  }

  private PeerStream<RelayedObject, ObjectPart> open(Holder holder) {
    if (closed) {
      throw new PeerFailure(State.TIMEOUT, "the request was cancelled");
    }
    if (!holder.tracker().tryAcquireStream()) {
      throw new PeerFailure(State.REFUSED, "the limit of concurrent downloads from it is reached");
    }
    try {
      return peers.open(requester, holder, proof.next(), end);
    } catch (RuntimeException e) {
      holder.tracker().releaseStream();
      throw e;
    }
  }

  private Future<@Nullable Part> accept(@Nullable ObjectPart message) {
    if (message == null) {
      throw new PeerFailure(State.UNREACHABLE, "its response ended before the end of the object");
    }
    Part part = ObjectCodec.read(message);
    boolean block = part != null && part.kind() == Part.Kind.BLOCK;
    metadataMessages = block ? 0 : metadataMessages + 1;
    if (metadataMessages > METADATA_MESSAGES_MAX) {
      throw new PeerFailure(State.REFUSED, "it sent a message that is not a block");
    }
    if (part == null) {
      if (!message.hasObject()) {
        throw new PeerFailure(State.REFUSED, "it no longer has the object");
      }
      return pull();
    }
    return peers
        .workers()
        .executeBlocking(
            () -> {
              check(part);
              return part;
            },
            false)
        .onSuccess(verified -> {
          if (block) {
            failures = 0;
            holders.get(holderIndex).tracker().breaker().succeeded();
          }
        });
  }

  private void check(Part part) {
    switch (part.kind()) {
      case GROUPS -> proof.groups(part.bytes());
      case HASHES -> proof.blocks(part.bytes());
      case BLOCK -> proof.block(part.bytes());
    }
  }

  private Future<@Nullable Part> failOver(Throwable e) {
    PeerFailure failure =
        e instanceof CorruptChunkException
            ? new PeerFailure(State.REFUSED, "it sent invalid data: " + e.getMessage())
            : PeerClient.failure(e);
    Holder failed = holders.get(holderIndex);
    closeStream();
    if (failure.isPeerFault() && !closed) {
      failed.tracker().breaker().failed(System.nanoTime());
    }
    if (closed || ++failures > holders.size()) {
      return Future.failedFuture(
          ApiException.unavailable(
              "the download of object %s from cluster %s was interrupted: %s; resume after the last byte"
                  .formatted(object().id(), failed.object().cluster(), failure.getMessage())));
    }
    holderIndex = (holderIndex + 1) % holders.size();
    return next();
  }

  private void closeStream() {
    PeerStream<RelayedObject, ObjectPart> open = stream;
    if (open != null) {
      stream = null;
      metadataMessages = 0;
      open.close();
      holders.get(holderIndex).tracker().releaseStream();
    }
  }

  @Override
  public void close() {
    closed = true;
    closeStream();
  }
}
