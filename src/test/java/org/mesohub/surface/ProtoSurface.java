package org.mesohub.surface;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.mesohub.Mesohub;

/**
 * The services, messages and enums of all protos. Internal ones are included, because they are
 * stored, and exchanged between releases during a rolling upgrade.
 */
public final class ProtoSurface {
  private final Surface surface = new Surface();

  private ProtoSurface() {}

  /** The descriptors of all proto files. */
  public static List<FileDescriptor> files() throws Exception {
    var files = new ArrayList<FileDescriptor>();
    for (Class<?> type :
        ClassFiles.beside(Mesohub.class, name -> name.startsWith("org.mesohub.proto."))) {
      // One generated class builds the descriptor of each file.
      if (ClassFiles.mentions(type, "internalBuildGeneratedFileFrom")) {
        files.add((FileDescriptor) type.getField("descriptor").get(null));
      }
    }
    return files;
  }

  static Surface read() throws Exception {
    var reader = new ProtoSurface();
    for (FileDescriptor file : files()) {
      file.getServices().forEach(reader::describe);
      file.getMessageTypes().forEach(reader::describe);
      file.getEnumTypes().forEach(reader::describe);
    }
    return reader.surface;
  }

  private void describe(ServiceDescriptor service) {
    for (MethodDescriptor method : service.getMethods()) {
      surface.add(
          service.getFullName(),
          "%s(%s%s): %s%s"
              .formatted(
                  method.getName(),
                  method.isClientStreaming() ? "stream " : "",
                  method.getInputType().getFullName(),
                  method.isServerStreaming() ? "stream " : "",
                  method.getOutputType().getFullName()));
    }
  }

  private void describe(Descriptor message) {
    surface.add(message.getFullName());
    for (FieldDescriptor field : message.getFields()) {
      surface.add(
          message.getFullName(),
          field.getName() + " = " + field.getNumber() + ": " + label(field) + type(field));
    }
    message.getNestedTypes().forEach(this::describe);
    message.getEnumTypes().forEach(this::describe);
  }

  private void describe(EnumDescriptor type) {
    type.getValues()
        .forEach(
            value -> surface.add(type.getFullName(), value.getName() + " = " + value.getNumber()));
  }

  private static String label(FieldDescriptor field) {
    if (field.getRealContainingOneof() != null) {
      return "oneof " + field.getRealContainingOneof().getName() + " ";
    }
    return field.isRepeated()
        ? "repeated "
        : field.toProto().getProto3Optional() ? "optional " : "";
  }

  private static String type(FieldDescriptor field) {
    return switch (field.getType()) {
      case MESSAGE -> field.getMessageType().getFullName();
      case ENUM -> field.getEnumType().getFullName();
      default -> field.getType().name().toLowerCase(Locale.ROOT);
    };
  }
}
