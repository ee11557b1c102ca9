package org.mesohub.query.question;

import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Reach;
import org.mesohub.api.routing.Ticket;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.Selection;

/** The clusters that answer questions about their own networks. Call it on a Vert.x context. */
public interface Owners {
  /** Leaves every question to the cluster that was asked. */
  Owners NONE =
      new Owners() {
        @Override
        public Future<Plan> plan(Selection rows, Reader reader) {
          return Future.succeededFuture(Plan.ROWS);
        }

        @Override
        public Owners passingOn(
            Ticket ticket,
            @Nullable String caller,
            Set<String> readable,
            List<Edit> rules,
            long deadlineNanos) {
          throw declined("this node answers no questions of peers");
        }
      };

  /** The failure that makes the cluster which the client called compute a result from rows. */
  static ApiException declined(String cause) {
    return ApiException.invalid("question: " + cause + "; query the rows instead");
  }

  /**
   * Whom a plan is for.
   *
   * @param shown whether the reader may read a network of this cluster
   * @param readable whether it may read one at a peer
   * @param ofPartner whether a partner may answer for a network that it owns. A partner leaves out
   *     its own private parts.
   * @param ofPeer whether another holder may answer for a network. It leaves out nothing.
   */
  record Reader(
      Reach reach,
      Predicate<String> shown,
      Predicate<String> readable,
      Predicate<String> ofPartner,
      Predicate<String> ofPeer) {}

  /**
   * Assigns each selected network to the cluster that answers for it. Fails as {@link #declined} if
   * it is unknown which networks a peer holds.
   *
   * @param rows with the stored names of networks
   */
  Future<Plan> plan(Selection rows, Reader reader);

  /**
   * Admits the question of a peer, and returns the owners to which it may be passed on. Throws if
   * its path may not read all of some networks.
   *
   * @param caller the authenticated principal; null if authentication is not required
   * @param rules those that came with the question
   */
  Owners passingOn(
      Ticket ticket,
      @Nullable String caller,
      Set<String> readable,
      List<Edit> rules,
      long deadlineNanos);

  /** A peer, for one question. */
  interface Owner {
    String cluster();

    /** Those that it answers for and that the reader may read; at least one is selected. */
    Set<String> networks();

    /** The asking cluster's own rules for them. They travel with any question but an overview. */
    List<Edit> rules();

    /**
     * Returns its validated results, in this cluster's names. Fails as INVALID if it has declined,
     * and otherwise as UNAVAILABLE.
     *
     * @param shownAs the name of each network at the cluster that the client called
     * @param done cancels the call when it completes
     */
    Future<StationResults> ask(
        Question question, UnaryOperator<String> shownAs, CompletableFuture<?> done);
  }
}
