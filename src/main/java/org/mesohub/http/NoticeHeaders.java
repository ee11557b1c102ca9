package org.mesohub.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.mesohub.Internal;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.PeerOutcome;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.observation.notice.Audience;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;

/** Writes notices and failures as the values of headers, which proxies limit in length. */
@Internal
public final class NoticeHeaders {
  /** For the three headers together: nginx by default answers 502 when all exceed 4 KiB. */
  private static final int LENGTH_MAX = 2_800;

  private NoticeHeaders() {}

  /** The value of {@link Completeness#HEADER}; empty for no failure. */
  public static String incomplete(List<PeerOutcome> failures) {
    return cut(ResponseMetadata.incomplete(failures));
  }

  /** The value of {@link Completeness#WARNING}; empty for none. */
  public static String sentences(List<Notice> warnings) {
    return cut(
        warnings.stream().map(one -> one.text(Audience.URL)).collect(Collectors.joining("; ")));
  }

  private static String cut(String text) {
    return text.isEmpty() ? text : ResponseMetadata.headerValue(ResponseMetadata.fieldValue(text));
  }

  /**
   * The value of {@link Completeness#NOTICES}; empty for none. It has the gravest notices that fit
   * beside the other two headers.
   */
  public static String json(List<Notice> notices, List<PeerOutcome> failures) {
    if (notices.isEmpty()) {
      return "";
    }
    List<Notice> warnings =
        notices.stream().filter(one -> one.severity() == Severity.WARNING).toList();
    int room = LENGTH_MAX - sentences(warnings).length() - incomplete(failures).length();
    var kept = new ArrayList<Notice>();
    String value = "";
    for (Notice notice :
        notices.stream().sorted(Comparator.comparing(Notice::severity).reversed()).toList()) {
      kept.add(notice);
      String longer = ResponseMetadata.fieldValue(NoticeCodec.json(kept, Audience.URL));
      if (longer.length() <= room) {
        value = longer;
      } else {
        kept.removeLast();
      }
    }
    return value;
  }
}
