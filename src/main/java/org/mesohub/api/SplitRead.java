package org.mesohub.api;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.Workspace;

/**
 * The plan of a read in which the selected rows of each network are at one cluster, which can
 * therefore compute their statistics alone. Holds no resources. Immutable.
 */
public interface SplitRead {
  /** The failure that makes the cluster which the client called aggregate rows. */
  static ApiException declined(String cause) {
    return ApiException.invalid("statistics: " + cause + "; query the rows instead");
  }

  /** The part of this cluster, with the stored names of its networks; null if it has none. */
  @Nullable Selection local();

  /** The networks that are left to peers. */
  Set<String> peerNetworks();

  /** The commit of this cluster from which it was planned. */
  long commit();

  /** Its text is equal for equal plans; never lasting. */
  AnswerName name();

  /** Reports the outcomes of a result that was made otherwise, so that it may be cached. */
  void observe(List<PeerOutcome> outcomes);

  /** How long a cluster may make no progress with it. */
  Duration timeout();

  /** The rules and renames of this cluster that can change the result. */
  Future<List<Edit>> edits();

  /**
   * Receives the whole statistics of every peer. Fails if one fails or declines, or if they may
   * differ from the statistics of the merged rows. Call it on a Vert.x context.
   *
   * @param values the number of statistics in a row
   * @param spools supplies a workspace for each peer's rows; the caller closes them
   * @param onCancel registers an action, for any thread, that cancels a call
   */
  Future<List<StatisticsPart>> statistics(
      StatisticsTask task, int values, Supplier<Workspace> spools, Consumer<Runnable> onCancel);
}
