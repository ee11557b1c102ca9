package org.mesohub.http.body;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PeerOutcome;
import org.mesohub.observation.notice.Audience;
import org.mesohub.observation.notice.Notice;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.AnswerSources.Licensed;
import org.mesohub.storage.scan.AnswerSources.Source;

/**
 * Formats the metadata of a response: the sources and licences of its rows, and which clusters are
 * missing.
 */
public final class ResponseMetadata {
  /** Header: the commit that was read. */
  static final String COMMIT = "mesohub-commit";

  /** Trailer: sources and licences of the rows. */
  static final String SOURCES = "mesohub-sources";

  /** Trailer: which networks' rows are under which licence, where one is named. */
  static final String LICENCES = "mesohub-licences";

  /** Trailer: the clusters whose responses were incomplete; absent if there are none. */
  public static final String INCOMPLETE = "mesohub-incomplete";

  /** The value of the {@code Trailer} header. */
  static final String TRAILERS = SOURCES + ", " + LICENCES + ", " + INCOMPLETE;

  /** Longest trailer in characters. */
  private static final int LENGTH_MAX = 4_000;

  /** Longest header: nginx by default answers 502 when all headers together exceed 4 KiB. */
  private static final int HEADER_LENGTH_MAX = 900;

  private ResponseMetadata() {}

  /** A {@link #fieldValue} cut to the length of a header. */
  public static String headerValue(String encoded) {
    return encoded.length() <= HEADER_LENGTH_MAX
        ? encoded
        : encode(
            URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8),
            HEADER_LENGTH_MAX);
  }

  /** The trailers of a response with rows from these sources. */
  public static Map<String, String> trailers(AnswerSources credits, List<PeerOutcome> peers) {
    Map<String, String> trailers = texts(credits, peers);
    trailers.replaceAll((name, text) -> fieldValue(text));
    return trailers;
  }

  /** Adds notices, if there are any, to the trailers and the attributes of a response. */
  public static void addNotices(
      List<Notice> notices, Map<String, String> trailers, Map<String, String> attributes) {
    if (!notices.isEmpty()) {
      String text = String.join("; ", texts(notices));
      trailers.put("mesohub-notice", fieldValue(text));
      attributes.put("mesohub_notice", text);
    }
  }

  /** Adds how many values failed quality control and were left out, if any were. */
  public static void addRemovedValues(
      long count, Map<String, String> trailers, Map<String, String> attributes) {
    if (count > 0) {
      trailers.put("mesohub-removed-values", Long.toString(count));
      attributes.put("mesohub_removed_values", Long.toString(count));
    }
  }

  /** The sentences of notices, with their remedies in the terms of a URL. */
  public static List<String> texts(List<Notice> notices) {
    return notices.stream().map(one -> one.text(Audience.URL)).toList();
  }

  /**
   * The untruncated trailers as file attributes, with {@code _} for {@code -} as netCDF requires.
   */
  public static Map<String, String> attributes(AnswerSources credits, List<PeerOutcome> peers) {
    Map<String, String> attributes = new LinkedHashMap<>();
    texts(credits, peers).forEach((name, text) -> attributes.put(name.replace('-', '_'), text));
    return attributes;
  }

  private static Map<String, String> texts(AnswerSources credits, List<PeerOutcome> peers) {
    Map<String, String> texts = new LinkedHashMap<>();
    String sources =
        credits.list().stream().map(ResponseMetadata::text).collect(Collectors.joining(", "));
    String licences =
        credits.licences().stream()
            .filter(licensed -> !licensed.licence().isEmpty())
            .map(ResponseMetadata::text)
            .collect(Collectors.joining("; "));
    texts.put(SOURCES, sources);
    texts.put(LICENCES, licences);
    texts.put(INCOMPLETE, incomplete(peers));
    texts.values().removeIf(String::isEmpty);
    return texts;
  }

  /** {@code cluster/source (licence)}, without the parts that are empty. */
  public static String text(Source source) {
    String from =
        source.cluster().isEmpty() ? source.source() : source.cluster() + "/" + source.source();
    return source.licence().isEmpty() ? from : from + " (" + source.licence() + ")";
  }

  private static String text(Licensed licensed) {
    return (licensed.cluster().isEmpty() ? "" : licensed.cluster() + "/")
        + licensed.licence()
        + ": "
        + String.join(", ", licensed.networks());
  }

  /** The clusters whose responses were incomplete, with their states; empty if there are none. */
  public static String incomplete(List<PeerOutcome> peers) {
    return peers.stream()
        .filter(PeerOutcome::isIncomplete)
        .map(peer -> peer.cluster() + ": " + peer.state())
        .collect(Collectors.joining(", "));
  }

  /**
   * A header or trailer value: {@code %} and all but printable ASCII as percent-encoded UTF-8. A
   * long one is cut between characters.
   */
  public static String fieldValue(String text) {
    return encode(text, LENGTH_MAX);
  }

  private static String encode(String text, int lengthMax) {
    var value = new StringBuilder();
    for (byte octet : text.strip().getBytes(StandardCharsets.UTF_8)) {
      boolean continuation = (octet & 0xC0) == 0x80;
      if (value.length() >= lengthMax && !continuation) {
        return value + "...";
      }
      if (octet >= ' ' && octet <= '~' && octet != '%') {
        value.append((char) octet);
      } else {
        value.append('%').append(HexFormat.of().withUpperCase().toHexDigits(octet));
      }
    }
    return value.toString();
  }

  /** Sources, licences and peers as members of a JSON object, in a fixed order: name → JSON. */
  public static Map<String, String> members(AnswerStream result) {
    Map<String, String> members = new LinkedHashMap<>();
    members.put("sources", sources(result.sources().list()).encode());
    members.put("licences", licences(result.sources().licences()).encode());
    members.put("peers", peers(result.peers()).encode());
    return members;
  }

  public static JsonArray sources(List<Source> sources) {
    return array(
        sources,
        one ->
            JsonObject.of(
                "cluster", one.cluster(), "source", one.source(), "licence", one.licence()));
  }

  public static JsonArray licences(List<Licensed> licences) {
    return array(
        licences,
        one ->
            JsonObject.of("cluster", one.cluster(), "licence", one.licence())
                .put("networks", new JsonArray(one.networks())));
  }

  public static JsonArray peers(List<PeerOutcome> peers) {
    return array(
        peers,
        one ->
            JsonObject.of("cluster", one.cluster(), "state", one.state().name())
                .put("rows", one.rows())
                .put("text", one.text()));
  }

  public static <T> JsonArray array(List<T> items, Function<T, Object> toJson) {
    return new JsonArray(items.stream().map(toJson).toList());
  }
}
