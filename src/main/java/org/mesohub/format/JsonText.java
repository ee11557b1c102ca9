package org.mesohub.format;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs Jackson's generator in memory, for the pure modules, which cannot use Vert.x's trees. Its
 * {@code writeObject} also takes collections, maps and {@link Members}.
 */
public final class JsonText {
  private static final JsonFactory FACTORY = new JsonFactory();

  /** The generator escapes this character, so it cannot come from a value. */
  private static final String GAP = "\0";

  /** The members of an object. */
  public interface Members {
    void writeTo(JsonGenerator json) throws IOException;
  }

  private JsonText() {}

  public static String quote(String text) {
    var quoted = new StringBuilder(text.length() + 2).append('"');
    JsonStringEncoder.getInstance().quoteAsString(text, quoted);
    return quoted.append('"').toString();
  }

  /** Anything that {@code writeObject} takes. */
  public static String of(@Nullable Object value) {
    var text = new StringWriter();
    write(text, value);
    return text.toString();
  }

  /** Appends an object without making a string of it first. */
  public static void append(ByteBuilder out, Members members) {
    var bytes =
        new OutputStream() {
          @Override
          public void write(int one) {
            out.append((char) one);
          }

          @Override
          public void write(byte[] from, int offset, int length) {
            out.append(from, offset, length);
          }
        };
    write(new OutputStreamWriter(bytes, StandardCharsets.UTF_8), members);
  }

  private static void write(Writer out, @Nullable Object value) {
    try (var json = new Generator(FACTORY.createGenerator(out))) {
      json.writeObject(value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static String object(Members members) {
    return of(members);
  }

  /** An object without its braces, as part of one that a writer of rows has opened. */
  public static String members(Members members) {
    String object = of(members);
    return object.substring(1, object.length() - 1);
  }

  /** The same for one member, whose value is an object. */
  public static String member(String name, Members value) {
    return members(json -> json.writeObjectField(name, value));
  }

  /** The texts before, between and after the {@link #gap}s of an object. */
  public static List<String> template(Members members) {
    return List.of(of(members).split(GAP, -1));
  }

  /** Writes a member of a {@link #template} whose value is left to a writer of rows. */
  public static void gap(JsonGenerator json, String name) throws IOException {
    json.writeFieldName(name);
    json.writeRawValue(GAP);
  }

  /** Writes a member unless its value is null or an empty string. */
  public static void optional(JsonGenerator json, String name, @Nullable Object value)
      throws IOException {
    if (value != null && !value.equals("")) {
      json.writeObjectField(name, value);
    }
  }

  /** Writes members whose values are JSON already. */
  public static void encoded(JsonGenerator json, Map<String, String> members) throws IOException {
    for (Map.Entry<String, String> member : members.entrySet()) {
      json.writeFieldName(member.getKey());
      json.writeRawValue(member.getValue());
    }
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static final class Generator extends JsonGeneratorDelegate {
    Generator(JsonGenerator plain) {
      super(plain);
    }

    @Override
    public void writeObject(@Nullable Object value) throws IOException {
      switch (value) {
        case Members members -> {
          writeStartObject();
          members.writeTo(this);
          writeEndObject();
        }
        case Map<?, ?> map -> {
          writeStartObject();
          for (Map.Entry<?, ?> member : map.entrySet()) {
            writeObjectField(member.getKey().toString(), member.getValue());
          }
          writeEndObject();
        }
        case Collection<?> items -> {
          writeStartArray();
          for (Object item : items) {
            writeObject(item);
          }
          writeEndArray();
        }
        case null, default -> super.writeObject(value);
      }
    }
  }
}
