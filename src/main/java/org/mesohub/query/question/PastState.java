package org.mesohub.query.question;

import io.vertx.core.Future;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AsOf;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.weather.statistics.AsOfText;

/** Resolves the option {@code as-of} for every protocol. */
public final class PastState {
  private PastState() {}

  /**
   * Finds the commit, and adds a notice that names it if the text is a time.
   *
   * @param text see {@link AsOfText}; empty or 0 for the latest commit
   * @param zone the option {@code zone}
   */
  public static Future<AsOf.Found> find(
      ReadContext context, String text, String zone, long nowMicros) {
    if (text.matches("0*")) {
      return Future.succeededFuture(new AsOf.Found(0, nowMicros, 0));
    }
    return Futures.attempt(() -> {
      AsOf asked = AsOfText.parse(text, zone, nowMicros);
      return context
          .findCommit(asked)
          .map(found -> {
            if (asked.commit() == 0) {
              context.notices().add(notice(found));
            }
            return found;
          });
    });
  }

  private static Notice notice(AsOf.Found found) {
    String time = AsOf.text(found.clockMicros());
    return found.undated() == 0
        ? ReadCode.COMMIT_OF_TIME.of(time, found.commit())
        : ReadCode.COMMIT_OF_TIME_UNSURE.of(time, found.commit(), found.undated());
  }
}
