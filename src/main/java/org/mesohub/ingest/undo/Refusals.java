package org.mesohub.ingest.undo;

import java.util.Collection;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Commits;
import org.mesohub.catalog.CatalogueState;

/** Builds the errors that refuse a revert. */
record Refusals(Commits.Revert request) {
  ApiException because(Reason reason, String why) {
    return new ApiException(reason, "cannot revert " + request.target() + ": " + why);
  }

  ApiException copied() {
    return because(
        Reason.INVALID, "it was replicated from another cluster; revert it at that cluster");
  }

  void requireHistory(long commit, CatalogueState state) {
    if (commit <= state.floor()) {
      throw because(
          Reason.HISTORY_EXPIRED,
          ("the history before commit %d has expired, and only commits after %d can be reverted;"
                  + " use delete and put, or restore a backup")
              .formatted(commit, state.floor()));
    }
  }

  /**
   * Throws FORBIDDEN unless the caller may change all the networks. The error does not name the
   * network, which the caller may not be allowed to know of.
   */
  void requireAllowed(Collection<String> networks) {
    if (!networks.stream().allMatch(request.networks())) {
      throw because(
          Reason.FORBIDDEN,
          "it concerns a network that this token may not change; use a token for all its networks");
    }
  }
}
