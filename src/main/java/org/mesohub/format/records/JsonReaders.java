package org.mesohub.format.records;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.records.JsonRowsReader.Shape;
import org.mesohub.format.source.synoptic.SynopticReader;

/** Chooses the reader of a JSON input by the members of its first value. */
public final class JsonReaders {
  /** An array of objects, of arrays or of nothing; or, in group 1, an array that is a row. */
  private static final Pattern ARRAY =
      Pattern.compile("\\s*\\[\\s*(?:[{\\[\\]]|$|(\"|null\\s*,|-?[0-9][-+0-9.eE]*+\\s*,))");

  private static final Pattern OBJECT = Pattern.compile("\\s*\\{");
  private static final Pattern CSIJSON =
      Pattern.compile("\\s*\\{\\s*\"head\"\\s*:\\s*\\{\\s*\"(?:transaction|signature)\"");
  private static final Pattern BOM = Pattern.compile("\\s*\\{\\s*\"observations\"\\s*:\\s*\\{");
  private static final Set<String> SYNOPTIC = Set.of("STATION", "SUMMARY", "QC_SUMMARY");

  private JsonReaders() {}

  /**
   * The reader for an input that begins with these bytes; null if it is not JSON.
   *
   * @throws FormatException for JSON without rows
   */
  public static @Nullable FormatReader reader(
      byte[] b, int from, int to, ReaderOptions options, RowSink sink) {
    String head = new String(b, from, to - from, StandardCharsets.ISO_8859_1);
    Matcher array = ARRAY.matcher(head);
    if (array.lookingAt()) {
      Shape shape = array.group(1) == null ? Shape.ARRAY : Shape.SEQUENCE;
      return new JsonRowsReader(shape, "", options, sink);
    }
    if (CSIJSON.matcher(head).lookingAt()) {
      throw new FormatException(
          "this is Campbell Scientific's CSIJSON, which is not read; nothing was stored: have the logger send TOA5, with format=toa5 or FileOption 1008");
    }
    if (BOM.matcher(head).lookingAt() && head.contains("\"aifstime_utc\"")) {
      return JsonRowsReader.ofBom(options, sink);
    }
    if (!OBJECT.matcher(head).lookingAt()) {
      return null;
    }
    Outline first = Outline.of(b, from, to);
    if (first.has("body", '{')
        && head.contains("\"dashboard_data\"")
        && head.contains("\"devices\"")) {
      throw NestedJsonReader.unread(
          "Netatmo's indoor and outdoor modules inside each other", Stream.of("body.devices"));
    }
    boolean isRecord =
        head.contains("\"end_device_ids\"")
            || Sender.selected(options) != null
            || options.profiles().selectedProfile() != null;
    return isRecord && first.rowMembers.isEmpty()
        ? new JsonRowsReader(Shape.SEQUENCE, "", options, sink)
        : ofObject(first, options, sink);
  }

  private static FormatReader ofObject(Outline first, ReaderOptions options, RowSink sink) {
    if (first.containers.keySet().stream().anyMatch(SYNOPTIC::contains)) {
      return new SynopticReader(options, sink);
    }
    if (first.has(ErddapJsonReader.TABLE, '{')) {
      return new ErddapJsonReader(options, sink);
    }
    if (first.has(GeoJsonReader.FEATURES, '[')) {
      return new GeoJsonReader(options, sink);
    }
    if (first.has("coordinates", '[') && first.scalars.equals(Set.of("type"))) {
      throw new FormatException(
          "the GeoJSON has only positions; request it with station, time and variables");
    }
    if (first.rowMembers.size() == 1 && !(first.hasTime() && first.hasSuccessor)) {
      return new JsonRowsReader(Shape.MEMBER, first.rowMembers.iterator().next(), options, sink);
    }
    boolean isResponse = first.scalars.isEmpty() && first.containers.equals(Map.of("header", '{'));
    boolean isMapped = !options.hints().mapping().isEmpty();
    boolean mayBeSynoptic =
        Stream.concat(first.scalars.stream(), first.containers.keySet().stream())
            .allMatch(name -> name.matches("[A-Z_]\\P{Ll}*"));
    boolean isDocument = !first.hasSuccessor && !isResponse && first.fault == null;
    if (isDocument && !mayBeSynoptic && !(first.hasTime() && first.containers.isEmpty())) {
      return new NestedJsonReader(first, options, sink);
    }
    if (first.hasTime() || first.hasSuccessor || isResponse || (isMapped && first.isComplete)) {
      return new JsonRowsReader(Shape.SEQUENCE, "", options, sink);
    }
    if (mayBeSynoptic) {
      return new SynopticReader(options, sink);
    }
    throw first.fault == null ? unknown(first) : first.fault;
  }

  static FormatException unknown(Outline first) {
    return new FormatException(
        "the input is JSON, but not a Synoptic API response with a STATION array, an ERDDAP table, GeoJSON features or objects with a time: it begins with '%s'; if it has observations, convert them to one flat object per row"
            .formatted(first.beginning));
  }

  static FormatException truncated() {
    return new FormatException(
        "the JSON ends too early: the file is truncated; put the complete file");
  }

  static FormatException severalDocuments() {
    return new FormatException(
        "the JSON has more data after its end: put each response as a separate file");
  }
}
