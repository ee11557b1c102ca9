package org.mesohub.federation.query;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.ResultDrain;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerCheck;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.VersionRead;

/**
 * Restricts a result whose rows carry their origins to the requested days and permitted networks,
 * and collects the sources of the remaining rows.
 */
final class FilteredResult extends ForwardingResult {

  private final AnswerCheck check;
  private final AnswerHeader header;
  private final AnswerSources sources = new AnswerSources();

  /** Empty {@code parts} select everything. */
  FilteredResult(AnswerStream result, Order order, List<DaysPart> parts, NetworkAccess access) {
    super(result);
    AnswerHeader unfiltered = result.header();
    VersionRead.Context context = unfiltered.context();
    this.header =
        new AnswerHeader(
            unfiltered.commit(),
            unfiltered.columns(),
            context == null ? null : context.filtered(access::allows));
    this.check =
        new AnswerCheck(
            order,
            TimeRange.ALL,
            (day, station) ->
                access.allows(station.network()) && covers(parts, day, station.network()),
            context != null);
  }

  private static boolean covers(List<DaysPart> parts, int day, String network) {
    if (parts.isEmpty()) {
      return true;
    }
    for (DaysPart part : parts) {
      if (day <= part.lastDay()) {
        return day >= part.firstDay()
            && (part.networks().isEmpty() || part.networks().contains(network));
      }
    }
    return false;
  }

  @Override
  public AnswerHeader header() {
    return header;
  }

  @Override
  public Future<Long> count() {
    return Future.succeededFuture(0L);
  }

  @Override
  public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
    return ResultDrain.first(
        delegate,
        batch -> {
          AnswerBatch wanted = check.wanted(batch);
          if (wanted != null) {
            sources.add(wanted.compact());
          }
          return Optional.ofNullable(wanted).map(encode);
        });
  }

  @Override
  public AnswerSources sources() {
    return sources;
  }
}
