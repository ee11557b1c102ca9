package org.mesohub.grpc.service;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Caller;
import org.mesohub.api.ObjectApi;
import org.mesohub.api.RangeCodec;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Outbound;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.GetObjectResponse;
import org.mesohub.proto.v1.ListObjectsRequest;
import org.mesohub.proto.v1.ListObjectsResponse;
import org.mesohub.proto.v1.ObjectInfo;
import org.mesohub.proto.v1.PutObjectHeader;
import org.mesohub.storage.segment.ChunkId;

/** Converts the messages of object calls to and from protobuf, and writes their responses. */
public final class ObjectResponses {
  private ObjectResponses() {}

  public static ObjectInfo info(ObjectApi.Item object) {
    return ObjectInfo.newBuilder()
        .setId(object.id())
        .setTimeUs(object.timeMicros())
        .setMediaType(object.mediaType())
        .setSize(object.size())
        .setTreeHash(ByteString.copyFrom(object.hash().hash()))
        .setStoredUs(object.storedMicros())
        .setCommit(object.commit())
        .setCluster(object.cluster())
        .build();
  }

  static ObjectApi.Wanted uploadRequest(PutObjectHeader header, Caller caller) {
    if (header.hasSize() && header.getSize() < 0) {
      throw invalid("header.size: must not be negative");
    }
    return new ObjectApi.Wanted(
        header.getId(),
        header.hasTimeUs() ? header.getTimeUs() : ObjectApi.UNKNOWN,
        header.getMediaType(),
        header.getToken(),
        header.hasSize() ? header.getSize() : ObjectApi.UNKNOWN,
        hash("header.tree_hash", header.getTreeHash()),
        caller.name());
  }

  public static @Nullable ChunkId hash(String field, ByteString hash) {
    if (hash.isEmpty()) {
      return null;
    }
    if (hash.size() != ChunkId.BYTES) {
      throw invalid(field + ": expected " + ChunkId.BYTES + " bytes or none, not " + hash.size());
    }
    return ChunkId.ofHash(hash.toByteArray());
  }

  public static ObjectApi.Filter filter(ListObjectsRequest request) {
    return new ObjectApi.Filter(range(request), request.getPrefix(), request.getMediaType());
  }

  /** Null for any time. Unlike in a selection, a plain end of 0 is never open. */
  private static @Nullable TimeRange range(ListObjectsRequest request) {
    if (request.hasRange()) {
      return RangeCodec.read(request.getRange());
    }
    return request.getFromUs() == 0 && request.getToUs() == 0
        ? null
        : new TimeRange(request.getFromUs(), request.getToUs()).intersect(TimeRange.ALL);
  }

  static GetObjectResponse object(ObjectApi.Item object) {
    return GetObjectResponse.newBuilder().setObject(info(object)).build();
  }

  static GetObjectResponse data(byte[] bytes) {
    return GetObjectResponse.newBuilder().setData(UnsafeByteOperations.unsafeWrap(bytes)).build();
  }

  /** Writes a list, then the outcomes of other clusters, and ends the call. */
  public static void write(Call call, ObjectApi.Listing listing) {
    call.cleanup(listing::close);
    Outbound.pumpLater(
        call,
        () -> listing.next().map(ObjectResponses::list),
        () ->
            listing.peers().isEmpty()
                ? null
                : ListObjectsResponse.newBuilder()
                    .addAllPeers(listing.peers().stream().map(FederationCodec::write).toList())
                    .build());
  }

  private static @Nullable Buffer list(@Nullable List<ObjectApi.Item> objects) {
    return objects == null
        ? null
        : Buffer.buffer(
            ListObjectsResponse.newBuilder()
                .addAllObjects(objects.stream().map(ObjectResponses::info).toList())
                .build()
                .toByteArray());
  }
}
