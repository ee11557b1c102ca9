package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import org.mesohub.proto.internal.v1.Snapshot;
import org.mesohub.proto.internal.v1.Token;
import org.mesohub.proto.internal.v1.TokenRecord;

/**
 * The tokens of a snapshot, written and read one at a time. As messages in a list they would take
 * five times the heap that a node grants them, and most snapshots of a busy one are little else.
 */
final class SnapshotTokens {
  private static final int FIELD = Snapshot.TOKENS_FIELD_NUMBER;

  /** Tokens in a piece of the bytes: a heap that is half full has no room for all in one array. */
  private static final int PIECE_TOKENS = 2_048;

  private SnapshotTokens() {}

  /** The bytes of a snapshot with tokens, oldest first, each with the hash of its client. */
  static ByteString encode(Snapshot withoutTokens, TokenWindow window) {
    TokenRun all = window.all();
    int[] order = all.oldestFirst(window.cut());
    ByteString bytes = withoutTokens.toByteString();
    for (int from = 0; from < order.length; from += PIECE_TOKENS) {
      ByteString.Output piece = ByteString.newOutput();
      CodedOutputStream out = CodedOutputStream.newInstance(piece);
      try {
        for (int i = from; i < Math.min(order.length, from + PIECE_TOKENS); i++) {
          write(all.item(order[i]), out);
        }
        out.flush();
      } catch (IOException e) {
        throw new IllegalStateException("memory does not fail", e);
      }
      bytes = bytes.concat(piece.toByteString());
    }
    return bytes;
  }

  /** The answer is a record by itself, and two of them in a row are read as one. */
  private static void write(TokenRun.Item token, CodedOutputStream out) throws IOException {
    TokenRecord name = name(token);
    out.writeTag(FIELD, WireFormat.WIRETYPE_LENGTH_DELIMITED);
    out.writeUInt32NoTag(name.getSerializedSize() + token.answer().length);
    name.writeTo(out);
    out.writeRawBytes(token.answer());
  }

  private static TokenRecord name(TokenRun.Item token) {
    return TokenRecord.newBuilder()
        .setToken(
            Token.newBuilder()
                .setSequence(token.key().sequence())
                .setContent(ByteString.copyFrom(token.content())))
        .setClientHash(ByteString.copyFrom(token.key().clientHash()))
        .setTimeUs(token.timeMicros())
        .build();
  }

  /** All of a snapshot but its tokens. */
  static Snapshot without(ByteString snapshot) throws IOException {
    var rest = Snapshot.newBuilder();
    CodedInputStream in = snapshot.newCodedInput();
    int from = 0;
    int end = 0;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      in.skipField(tag);
      if (WireFormat.getTagFieldNumber(tag) == FIELD) {
        if (end > from) {
          rest.mergeFrom(snapshot.substring(from, end));
        }
        from = in.getTotalBytesRead();
      }
      end = in.getTotalBytesRead();
    }
    return rest.mergeFrom(snapshot.substring(from)).build();
  }

  /** The tokens of a snapshot that was made at a time. */
  static TokenWindow decode(ByteString snapshot, long timeMicros) throws IOException {
    TokenWindow tokens = TokenWindow.EMPTY.expire(timeMicros);
    CodedInputStream in = snapshot.newCodedInput();
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (WireFormat.getTagFieldNumber(tag) == FIELD) {
        tokens =
            tokens.plus(
                in.readMessage(TokenRecord.parser(), ExtensionRegistryLite.getEmptyRegistry()));
      } else {
        in.skipField(tag);
      }
    }
    return tokens;
  }
}
