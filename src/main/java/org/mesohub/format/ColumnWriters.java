package org.mesohub.format;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.mesohub.Internal;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;

/** The sender's series that last wrote each column of a station, in any unit. Thread-safe. */
public final class ColumnWriters {
  private static final int COLUMNS_MAX = 10_000;
  private static final int ID_CHARS_MAX = 300;

  /** A series of any length: its shortened name, and the hashes of its name and its location. */
  @Internal
  public record Writer(String quoted, int name, int location) {
    public Writer(String name, String location) {
      this(FieldText.quote(name), name.hashCode(), location.hashCode());
    }
  }

  private final Map<List<Object>, Writer> writers = new LinkedHashMap<>(16, 0.75f, true);

  public synchronized Optional<Writer> last(String network, String station, Column column) {
    return Optional.ofNullable(writers.get(key(network, station, column)));
  }

  /** Returns the previous writer, or the given one if there was none. */
  public synchronized Writer put(String network, String station, Column column, Writer writer) {
    Writer previous = writers.put(key(network, station, column), writer);
    if (writers.size() > COLUMNS_MAX) {
      writers.remove(writers.keySet().iterator().next());
    }
    return previous == null ? writer : previous;
  }

  /** The ids are not yet validated, so their length is bounded here. */
  private static List<Object> key(String network, String station, Column column) {
    String id = network + "/" + station;
    return List.of(id.substring(0, Math.min(id.length(), ID_CHARS_MAX)), column.withUnit(""));
  }
}
