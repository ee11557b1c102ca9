package org.mesohub.grpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.mesohub.proto.v1.PutResponse;

/**
 * Messages as JSON for scripts: unlike protobuf's own mapping, 64-bit numbers are numbers and every
 * field is there, except an unset message that is declared {@code optional}.
 */
public final class MessageJson {
  private MessageJson() {}

  public static JsonObject object(Message message) {
    var json = new JsonObject();
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      Object value = message.getField(field);
      if (field.isRepeated()) {
        json.put(
            field.getJsonName(), ((List<?>) value).stream().map(MessageJson::element).toList());
      } else if (!isOptionalMessage(field) || message.hasField(field)) {
        json.put(field.getJsonName(), element(value));
      }
    }
    if (message instanceof PutResponse report) {
      // Protobuf's parser can read a put's report, but not a map that is a list of entries.
      json.put("variables", report.getVariablesMap());
    }
    return json;
  }

  private static boolean isOptionalMessage(FieldDescriptor field) {
    return field.getType() == FieldDescriptor.Type.MESSAGE && field.toProto().getProto3Optional();
  }

  private static Object element(Object value) {
    if (value instanceof Message message) {
      return object(message);
    }
    return value instanceof Number || value instanceof Boolean ? value : value.toString();
  }
}
