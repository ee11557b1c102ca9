package org.mesohub.grpc.legacy;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.api.Caller;
import org.mesohub.api.ObjectApi;
import org.mesohub.observation.Timestamps;
import org.mesohub.proto.contract.DatFragment;
import org.mesohub.proto.contract.MetaData;
import org.mesohub.proto.contract.PutRequest;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.contract.StatusCode;
import org.mesohub.storage.segment.object.TreeHash;

/**
 * Maps objects to and from the legacy (2018) protocol: fragments with a uuid, a timestamp and a
 * media type.
 */
final class LegacyObject {
  /** The media type number of text; 0 means unspecified. */
  private static final int TEXT = 1;

  /** The MIME type prefix that preserves a client's unrecognized media type number. */
  private static final String NUMBERED = "application/octet-stream;contract=";

  private static final Pattern NUMBER = Pattern.compile(".*;contract=([0-9]{1,9})");

  private static final Pattern DIGITS = Pattern.compile("[0-9]{1,9}");

  private LegacyObject() {}

  /** Whether the media type is 1, which is never an object. */
  static boolean declaresRows(MetaData metaData) {
    return metaData.getMediaType() == TEXT || mediaType(metaData).equals(String.valueOf(TEXT));
  }

  /**
   * Whether the media type is a number above 1 or a MIME type other than text. Words such as
   * "mesowest" declare nothing.
   */
  static boolean declaresObject(MetaData metaData) {
    String type = mediaType(metaData);
    return DIGITS.matcher(type).matches()
        ? Integer.parseInt(type) > TEXT
        : type.contains("/") && !type.startsWith("text");
  }

  /**
   * Returns the declared media type; empty if unspecified. One implementation declares the field as
   * a string.
   */
  private static String mediaType(MetaData metaData) {
    List<ByteString> texts =
        metaData
            .getUnknownFields()
            .getField(MetaData.MEDIATYPE_FIELD_NUMBER)
            .getLengthDelimitedList();
    if (!texts.isEmpty()) {
      return texts.get(0).toStringUtf8();
    }
    return switch (metaData.getMediaType()) {
      case 0 -> "";
      case TEXT -> "text/plain";
      default -> NUMBERED + metaData.getMediaType();
    };
  }

  private static int number(String mediaType) {
    Matcher numbered = NUMBER.matcher(mediaType);
    return numbered.matches()
        ? Integer.parseInt(numbered.group(1))
        : mediaType.startsWith("text") ? TEXT : 0;
  }

  static ObjectApi.Wanted uploadRequest(PutRequest first, Caller caller) {
    MetaData metaData = first.getMetaData();
    if (metaData.getUuid().isEmpty()) {
      throw invalid("metaData.uuid: required for binary data, which is stored under its uuid");
    }
    String time = first.getDatFragment().getTimestampUtc();
    return new ObjectApi.Wanted(
        metaData.getUuid(),
        time.isEmpty() ? ObjectApi.UNKNOWN : LegacyTime.parse("datFragment.timestamp_utc", time),
        mediaType(metaData),
        "",
        ObjectApi.UNKNOWN,
        null,
        caller.name());
  }

  static Response stored(ObjectApi.Stored stored) {
    ObjectApi.Item object = stored.object();
    return Response.newBuilder()
        .setCode(StatusCode.Ok)
        .setMsg(
            "%d bytes %s under %s"
                .formatted(
                    object.size(),
                    stored.unchanged() ? "were there before" : "stored",
                    object.id()))
        .setMetaData(MetaData.newBuilder().setUuid(object.id()))
        .build();
  }

  private static int blocks(long size) {
    return (int) Math.max(1, (size + TreeHash.BLOCK_BYTES - 1) / TreeHash.BLOCK_BYTES);
  }

  static Response fragment(ObjectApi.Item object, byte[] data) {
    return Response.newBuilder()
        .setCode(StatusCode.Ok)
        .setMetaData(
            MetaData.newBuilder()
                .setUuid(object.id())
                .setNumOfFragment(blocks(object.size()))
                .setMediaType(number(object.mediaType())))
        .setDatFragment(
            DatFragment.newBuilder()
                .setTimestampUtc(Timestamps.formatPlain(object.timeMicros()))
                .setData(UnsafeByteOperations.unsafeWrap(data)))
        .build();
  }
}
