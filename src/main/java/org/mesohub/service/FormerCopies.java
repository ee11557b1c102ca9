package org.mesohub.service;

import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import org.mesohub.Internal;
import org.mesohub.catalog.NetworkRename;
import org.mesohub.catalog.Registers;
import org.mesohub.cluster.CatalogueLog;
import org.mesohub.forward.ExchangedRows;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.routing.AccessRules;
import org.mesohub.upkeep.Upkeep;

/**
 * Archives the copies from a former partner before a cluster with another key takes its name. That
 * cluster is a different one, or was restored, so the copied rules and deletions would falsify its
 * rows.
 */
@Internal(shared = true)
public record FormerCopies(CatalogueLog catalogue, Upkeep upkeep) {
  private static final String ARCHIVED = ".old";

  /** Renames {@code valley@lab} to {@code valley.old12@lab}, by the current commit. Blocks. */
  synchronized void archive(String peer, String fingerprint) {
    Registers registers = catalogue.confirmed().registers();
    Registers.Value former = registers.get(AccessRules.REMOVED + peer);
    if (former != null && former.bytes().toStringUtf8().equals(fingerprint)) {
      return;
    }
    for (String network : new ExchangedRows(registers, peer).received()) {
      String bare = QualifiedName.bare(network);
      if (QualifiedName.owner(network).equals(peer)
          && !bare.matches(".*" + Pattern.quote(ARCHIVED) + "[0-9]+")) {
        String suffix = QualifiedName.of(ARCHIVED + catalogue.state().commit(), peer);
        String name = StationKey.isTooLong(bare + suffix) ? suffix : bare + suffix;
        var record =
            CommitRecord.newBuilder()
                .setPrincipal(peer)
                .setSource(network + " to " + name)
                .addNetworks(name);
        try {
          upkeep
              .rename(
                  new NetworkRename(network, name),
                  record.build(),
                  state -> new ExchangedRows(state.registers(), peer).renaming(network, name))
              .join();
        } catch (CompletionException e) {
          throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
      }
    }
  }
}
