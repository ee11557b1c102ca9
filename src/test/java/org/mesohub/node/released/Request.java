package org.mesohub.node.released;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.util.Collections;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.HttpProbe.Reply;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig.Ran;

/**
 * A read: a URL's path and query, a gRPC method's path and its message as JSON, or "mesohub" and
 * the arguments of a command.
 */
record Request(String text) {
  private static final String COMMAND = "mesohub ";
  private static final String CALL = "/mesohub.v1.";
  private static final Pattern ESCAPED = Pattern.compile("[\\s\"<>\\[\\]{}|^\\\\]");
  private static final Pattern MARKUP =
      Pattern.compile("(?s)<(style|script|svg)\\b.*?</\\1>|<.*?>");

  /** What differs between runs or releases without being part of a result, and its stand-in. */
  private static final Map<Pattern, String> INCIDENTAL =
      Map.of(
          Pattern.compile("127\\.0\\.0\\.1:\\d+"), "NODE",
          Pattern.compile("(?i)(mesohub[ /](?:version )?)\\d+\\.\\d+\\.\\d+"), "$1VERSION",
          Pattern.compile("(_TIME\": ?\")[\\d.]+ ms"), "$1DURATION",
          Pattern.compile("(closest matches are )[^\"\n]*"), "$1SUGGESTIONS");

  /** Returns a line with the status and the media type, or with the exit code; then the content. */
  String send(Release release, NodeFixture node, HttpProbe http) throws IOException {
    if (text.startsWith(COMMAND)) {
      Ran ran = release.run(node, text.substring(COMMAND.length()).split(" "));
      return "exit " + ran.code() + "\n" + stable(ran.out());
    }
    Reply reply = http.send(httpRequest(http));
    String type = reply.header("content-type");
    return reply.status() + " " + type + "\n" + content(type, reply);
  }

  private HttpRequest.Builder httpRequest(HttpProbe http) {
    if (text.startsWith(CALL)) {
      String[] call = text.split(" ", 2);
      return http.request(call[0], "content-type", "application/json")
          .POST(HttpRequest.BodyPublishers.ofString(call[1]));
    }
    return http.request(
        ESCAPED
            .matcher(text)
            .replaceAll(found -> URLEncoder.encode(found.group(), UTF_8).replace("+", "%20")));
  }

  private static String content(String type, Reply reply) throws IOException {
    if (type.contains("spreadsheetml")) {
      return stable(cells(reply.bytes()));
    }
    if (type.startsWith("text/html")) {
      return stable(visible(reply.text()));
    }
    if (type.startsWith("text/") || type.contains("json")) {
      return stable(reply.text());
    }
    return Digest.of(stable(new String(reply.bytes(), ISO_8859_1)));
  }

  /** The text of a page, so that its looks may change. */
  private static String visible(String html) {
    return MARKUP.matcher(html).replaceAll(" ").replaceAll("\\s+", " ");
  }

  /** The XML of a workbook's sheets and of their strings. */
  private static String cells(byte[] workbook) throws IOException {
    var text = new StringBuilder();
    var bytes = new SeekableInMemoryByteChannel(workbook);
    try (var zip = ZipFile.builder().setSeekableByteChannel(bytes).get()) {
      for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
        if (entry.getName().matches("xl/(workbook|sharedStrings|worksheets/sheet\\d+)\\.xml")) {
          String xml = new String(zip.getInputStream(entry).readAllBytes(), UTF_8);
          text.append(xml.replace("<row", "\n<row")).append('\n');
        }
      }
    }
    return text.toString();
  }

  private static String stable(String content) {
    String stable = content;
    for (var incidental : INCIDENTAL.entrySet()) {
      stable = incidental.getKey().matcher(stable).replaceAll(incidental.getValue());
    }
    return stable;
  }
}
