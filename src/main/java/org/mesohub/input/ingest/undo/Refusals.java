package org.mesohub.input.ingest.undo;

import java.util.Collection;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Commits;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;
import org.mesohub.storage.catalog.CatalogueState;

/** Builds the errors that refuse a revert. */
record Refusals(Commits.Revert request) {
  ApiException because(Reason reason, String why) {
    return because(reason, Notice.plain(Severity.ERROR, why));
  }

  ApiException because(Reason reason, Notice why) {
    return ApiException.of(
        reason,
        "cannot revert " + request.target() + ": " + why.text(),
        ChangeCode.CANNOT_REVERT.of(why));
  }

  ApiException copied() {
    return because(
        Reason.INVALID, "it was replicated from another cluster; revert it at that cluster");
  }

  void requireHistory(long commit, CatalogueState state) {
    if (commit <= state.floor()) {
      throw because(Reason.HISTORY_EXPIRED, ChangeCode.HISTORY_EXPIRED.of(commit, state.floor()));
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
