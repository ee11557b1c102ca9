package org.mesohub.node.service;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.settings.ArchivedCopy;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.federation.ExchangedRows;
import org.mesohub.node.upkeep.Upkeep;
import org.mesohub.observation.QualifiedName;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.storage.catalog.NetworkRename;
import org.mesohub.storage.catalog.Registers;

/**
 * Archives the copies from a partner whose history has changed: it was restored or reinstalled, or
 * another cluster has taken its name. The copied rules and deletions would falsify its rows, and
 * its new deletions could remove rows that only the copy still has. The methods block.
 */
public record FormerCopies(CatalogueLog catalogue, Upkeep upkeep) {

  /**
   * Archives the copies before a key takes a partner's name, unless it has had that name last.
   *
   * @param known the stored setting of that name, or an empty one
   */
  void beforeLink(String peer, PartnerSetting known, String fingerprint) {
    Registers.Value removed = catalogue.confirmed().registers().get(AccessRules.REMOVED + peer);
    String former =
        known.hasLink()
            ? known.getLink().getFingerprint()
            : removed == null ? "" : removed.bytes().toStringUtf8();
    if (!former.equals(fingerprint)) {
      archive(peer);
    }
  }

  /** The names of the copies from a partner, the archived ones too. */
  List<String> of(String peer) {
    return new ExchangedRows(catalogue.confirmed().registers(), peer)
        .received().stream().filter(network -> QualifiedName.owner(network).equals(peer)).toList();
  }

  /** Renames each copy from a partner to an {@link ArchivedCopy}. */
  public synchronized void archive(String peer) {
    var current = new ArrayList<>(of(peer));
    ArchivedCopy.in(catalogue.state().registers()).forEach(copy -> current.remove(copy.name()));
    for (String network : current) {
      String name = ArchivedCopy.of(network, catalogue.state().commit()).name();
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
