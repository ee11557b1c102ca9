package org.mesohub.format;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes netCDF classic files in the plainest way: record variables, with some attributes. */
public final class NetcdfFile {
  public static final int CHAR = 2;
  public static final int SHORT = 3;
  public static final int FLOAT = 5;
  public static final int DOUBLE = 6;

  private record Variable(String name, int type, int width, Map<String, Object> attributes) {
    int bytes() {
      int[] sizes = {0, 1, 1, 2, 4, 4, 8};
      return (width * sizes[type] + 3) & ~3;
    }
  }

  private final int version;
  private final List<Variable> variables = new ArrayList<>();
  private final List<Map<String, Object>> records = new ArrayList<>();
  private final Map<String, Object> globals = new LinkedHashMap<>(Map.of("title", "synthetic"));
  private boolean recordsKnown = true;

  public NetcdfFile(int version) {
    this.version = version;
  }

  /** A variable with a width of 1 has no dimension of its own. */
  public NetcdfFile variable(String name, int type, int width, Object... attributes) {
    Map<String, Object> all = new LinkedHashMap<>();
    for (int i = 0; i < attributes.length; i += 2) {
      all.put((String) attributes[i], attributes[i + 1]);
    }
    variables.add(new Variable(name, type, width, all));
    return this;
  }

  public NetcdfFile global(String name, String text) {
    globals.put(name, text);
    return this;
  }

  public NetcdfFile record(Object... values) {
    Map<String, Object> record = new LinkedHashMap<>();
    for (int i = 0; i < values.length; i += 2) {
      record.put((String) values[i], values[i + 1]);
    }
    records.add(record);
    return this;
  }

  public NetcdfFile withUnknownNumberOfRecords() {
    recordsKnown = false;
    return this;
  }

  public byte[] bytes() {
    int header = header(0).length;
    var out = new ByteArrayOutputStream();
    out.writeBytes(header(header));
    for (Map<String, Object> record : records) {
      for (Variable variable : variables) {
        out.writeBytes(cell(variable, record.get(variable.name)));
      }
    }
    return out.toByteArray();
  }

  private byte[] header(int dataAt) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.write(new byte[] {'C', 'D', 'F', (byte) version});
      number(out, recordsKnown ? records.size() : -1);
      out.writeInt(10);
      number(out, 1 + variables.size());
      name(out, "recNum");
      number(out, 0);
      for (Variable variable : variables) {
        name(out, "width of " + variable.name);
        number(out, variable.width);
      }
      attributes(out, globals);
      out.writeInt(11);
      number(out, variables.size());
      long begin = dataAt;
      for (int i = 0; i < variables.size(); i++) {
        Variable variable = variables.get(i);
        name(out, variable.name);
        number(out, variable.width == 1 ? 1 : 2);
        number(out, 0);
        if (variable.width != 1) {
          number(out, i + 1);
        }
        attributes(out, variable.attributes);
        out.writeInt(variable.type);
        number(out, variable.bytes());
        if (version == 1) {
          out.writeInt((int) begin);
        } else {
          out.writeLong(begin);
        }
        begin += variable.bytes();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private void number(DataOutputStream out, long value) throws IOException {
    if (version == 5) {
      out.writeLong(value);
    } else {
      out.writeInt((int) value);
    }
  }

  private void attributes(DataOutputStream out, Map<String, Object> attributes) throws IOException {
    out.writeInt(attributes.isEmpty() ? 0 : 12);
    number(out, attributes.size());
    for (Map.Entry<String, Object> attribute : attributes.entrySet()) {
      name(out, attribute.getKey());
      if (attribute.getValue() instanceof String text) {
        out.writeInt(CHAR);
        name(out, text);
      } else {
        out.writeInt(FLOAT);
        number(out, 1);
        out.writeFloat((Float) attribute.getValue());
      }
    }
  }

  private void name(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    number(out, bytes.length);
    out.write(bytes);
    out.write(new byte[-bytes.length & 3]);
  }

  private static byte[] cell(Variable variable, Object value) {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      switch (variable.type) {
        case CHAR -> out.write(((String) value).getBytes(StandardCharsets.UTF_8));
        case SHORT -> {
          for (int one : (int[]) value) {
            out.writeShort(one);
          }
        }
        case FLOAT -> out.writeFloat((Float) value);
        default -> out.writeDouble((Double) value);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return java.util.Arrays.copyOf(bytes.toByteArray(), variable.bytes());
  }
}
