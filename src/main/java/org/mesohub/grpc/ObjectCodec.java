package org.mesohub.grpc;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.ObjectApi.Part;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.RangeCodec;
import org.mesohub.api.RelayedObject;
import org.mesohub.api.RelayedObjects;
import org.mesohub.grpc.service.ObjectResponses;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.ListObjectsRequest;
import org.mesohub.proto.v1.ObjectInfo;
import org.mesohub.proto.v1.ObjectPart;

/**
 * Converts the object requests and responses between clusters to and from protobuf. Decoding
 * validates, and fails as INVALID with the field's name.
 */
public final class ObjectCodec {
  /** Blocks of the largest possible object, one exbibyte. */
  private static final long BLOCKS_MAX = 1L << 40;

  private ObjectCodec() {}

  public static org.mesohub.proto.v1.RelayedObject write(RelayedObject request) {
    return org.mesohub.proto.v1.RelayedObject.newBuilder()
        .setTicket(FederationCodec.write(request.ticket()))
        .setId(request.id())
        .setTreeHash(
            request.hash() == null ? ByteString.EMPTY : ByteString.copyFrom(request.hash().hash()))
        .setFirstBlock(request.firstBlock())
        .setEndBlock(request.endBlock())
        .setPatienceMs(request.patienceMillis())
        .build();
  }

  @Internal
  public static RelayedObject read(org.mesohub.proto.v1.RelayedObject request) {
    if (request.getFirstBlock() < 0
        || request.getEndBlock() > BLOCKS_MAX
        || (request.getEndBlock() != 0 && request.getEndBlock() < request.getFirstBlock())) {
      throw invalid(
          "first_block, end_block: expected a range [first, end); an end of 0 means no blocks");
    }
    return new RelayedObject(
        FederationCodec.read(request.getTicket()),
        request.getId(),
        ObjectResponses.hash("tree_hash", request.getTreeHash()),
        request.getFirstBlock(),
        request.getEndBlock(),
        Math.max(0, request.getPatienceMs()));
  }

  public static org.mesohub.proto.v1.RelayedObjects write(RelayedObjects request) {
    ObjectApi.Filter filter = request.filter();
    var list =
        ListObjectsRequest.newBuilder().setPrefix(filter.prefix()).setMediaType(filter.mediaType());
    TimeRange range = filter.range();
    if (range != null) {
      RangeCodec.write(range, list);
    }
    return org.mesohub.proto.v1.RelayedObjects.newBuilder()
        .setTicket(FederationCodec.write(request.ticket()))
        .setList(list)
        .setPatienceMs(request.patienceMillis())
        .build();
  }

  @Internal
  public static RelayedObjects read(org.mesohub.proto.v1.RelayedObjects request) {
    return new RelayedObjects(
        FederationCodec.read(request.getTicket()),
        ObjectResponses.filter(request.getList()),
        Math.max(0, request.getPatienceMs()));
  }

  /**
   * Decodes an object's metadata from another cluster.
   *
   * @param from the sender, which holds the object unless the message names another cluster
   */
  public static ObjectApi.Item read(String from, ObjectInfo object) {
    if (object.getSize() < 0) {
      throw invalid("object.size: must not be negative");
    }
    var hash = ObjectResponses.hash("object.tree_hash", object.getTreeHash());
    if (hash == null) {
      throw invalid("object.tree_hash: is missing");
    }
    return new ObjectApi.Item(
        object.getId(),
        object.getTimeUs(),
        object.getMediaType(),
        object.getSize(),
        hash,
        object.getStoredUs(),
        object.getCommit(),
        object.getCluster().isEmpty() ? from : object.getCluster());
  }

  @Internal
  public static ObjectPart object(ObjectApi.Item object) {
    return ObjectPart.newBuilder().setObject(ObjectResponses.info(object)).build();
  }

  /** Encodes the response for an object that was not found. */
  @Internal
  public static ObjectPart none(List<PeerOutcome> peers) {
    return ObjectPart.newBuilder()
        .addAllPeers(peers.stream().map(FederationCodec::write).toList())
        .build();
  }

  @Internal
  public static ObjectPart write(Part part) {
    ByteString bytes = UnsafeByteOperations.unsafeWrap(part.bytes());
    var message = ObjectPart.newBuilder();
    return switch (part.kind()) {
      case GROUPS -> message.setGroups(bytes).build();
      case HASHES -> message.setHashes(bytes).build();
      case BLOCK -> message.setBlock(bytes).build();
    };
  }

  /** Decodes a part of an object; null for its metadata, or for a part of a later release. */
  public static @Nullable Part read(ObjectPart part) {
    return switch (part.getPartCase()) {
      case GROUPS -> new Part(Part.Kind.GROUPS, part.getGroups().toByteArray());
      case HASHES -> new Part(Part.Kind.HASHES, part.getHashes().toByteArray());
      case BLOCK -> new Part(Part.Kind.BLOCK, part.getBlock().toByteArray());
      case OBJECT, PART_NOT_SET -> null;
    };
  }
}
