package org.mesohub.cli.terminal;

import com.google.gson.JsonObject;
import com.google.protobuf.Message;
import org.mesohub.grpc.MessageJson;

/**
 * Messages as JSON for scripts: unlike protobuf's own mapping, 64-bit numbers are numbers and every
 * field is there.
 */
public final class ProtoJson {
  private ProtoJson() {}

  public static JsonObject object(Message message) {
    return MessageJson.object(message);
  }
}
