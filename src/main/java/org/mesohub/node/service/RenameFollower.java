package org.mesohub.node.service;

import com.google.protobuf.ByteString;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.OwnerRenames;
import org.mesohub.api.routing.Sharing;
import org.mesohub.api.settings.ArchivedCopy;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.Settings;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.federation.ExchangedRows;
import org.mesohub.node.upkeep.Upkeep;
import org.mesohub.observation.QualifiedName;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.internal.v1.SetRegister;
import org.mesohub.query.local.StationRegister;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.catalog.NetworkRename;
import org.mesohub.storage.catalog.Registers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats the renames that the owners of partners' networks announce. The former name becomes an
 * alias, and this cluster's rules, copy and onward shares move to the new one. Each step can be
 * repeated, so a new leader finishes what another began.
 *
 * <p>Translating the new name to the old one instead would make the clusters disagree on the name
 * forever.
 */
public final class RenameFollower {
  private static final Logger LOG = LoggerFactory.getLogger(RenameFollower.class);
  private static final long POLL_MS = 200;
  private static final long RETRY_MS = 5_000;

  /** Bounds the aliases that one owner can add for names which nothing here uses. */
  private static final int ALIASES_MAX = 1_000;

  private final CatalogueLog catalogue;
  private final Settings settings;
  private final StationRegister stations;
  private final Upkeep upkeep;
  private final FederationApi federation;

  /** The inputs of the last pass that succeeded. A pass that changes them is repeated. */
  private volatile List<?> followed = List.of();

  public RenameFollower(
      CatalogueLog catalogue,
      Settings settings,
      StationRegister stations,
      Upkeep upkeep,
      FederationApi federation) {
    this.catalogue = catalogue;
    this.settings = settings;
    this.stations = stations;
    this.upkeep = upkeep;
    this.federation = federation;
  }

  public void start(Vertx vertx, BooleanSupplier isLeader) {
    schedule(vertx, isLeader, POLL_MS);
  }

  private void schedule(Vertx vertx, BooleanSupplier isLeader, long delayMs) {
    vertx.setTimer(
        delayMs,
        timer -> {
          OwnerRenames renames = federation.ownerRenames();
          if (renames.equals(OwnerRenames.NONE) || !isLeader.getAsBoolean()) {
            schedule(vertx, isLeader, POLL_MS);
          } else {
            vertx
                .executeBlocking(() -> followAll(renames), false)
                .otherwise(false)
                .onSuccess(done -> schedule(vertx, isLeader, done ? POLL_MS : RETRY_MS));
          }
        });
  }

  /** Returns whether all have been followed. Blocks. */
  private boolean followAll(OwnerRenames renames) {
    CatalogueState state = catalogue.state();
    Map<String, String> aliases = NameRegisters.former(state.registers());
    List<?> inputs = List.of(renames, aliases, state.edits().commit(), settings.all(Partner.KIND));
    if (inputs.equals(followed)) {
      return true;
    }
    renames.reused().forEach(name -> set(NameRegisters.FORMER + name, ByteString.EMPTY));
    boolean done = true;
    for (var one : renames.current().entrySet()) {
      var rename = new NetworkRename(one.getKey(), one.getValue(), true);
      try {
        if (NetworkRename.hasContent(state, rename.from())
            || (!rename.to().equals(aliases.get(rename.from())) && hasRoom(rename))) {
          follow(rename);
        }
        moveShares(rename);
      } catch (RuntimeException e) {
        LOG.warn(
            "the rename of {} to {} could not be followed; trying again: {}",
            rename.from(),
            rename.to(),
            e.getMessage());
        done = false;
      }
    }
    followed = done ? inputs : List.of();
    return done;
  }

  private boolean hasRoom(NetworkRename rename) {
    return NameRegisters.former(catalogue.state().registers()).keySet().stream()
            .filter(name -> QualifiedName.haveSameOwner(name, rename.from()))
            .count()
        < ALIASES_MAX;
  }

  private void follow(NetworkRename rename) {
    CatalogueState state = catalogue.confirmed();
    if (NetworkRenames.storedNetworks(state, stations).contains(rename.from())) {
      if (hasRows(state, rename.from()) && hasRows(state, rename.to())) {
        // The copy under the new name is the later one, and two cannot be merged.
        rewrite(
            new NetworkRename(
                rename.from(), ArchivedCopy.of(rename.from(), state.commit()).name()));
      }
      rewrite(rename);
    } else {
      NameRegisters.aliases(state.registers(), rename).forEach(this::set);
    }
    LOG.info("network {} was renamed to {} by its owner", rename.from(), rename.to());
  }

  private static boolean hasRows(CatalogueState state, String network) {
    return state.days().values().stream().anyMatch(day -> day.networks().contains(network));
  }

  private void rewrite(NetworkRename rename) {
    var record =
        CommitRecord.newBuilder()
            .setPrincipal(QualifiedName.owner(rename.from()))
            .setSource(rename.from() + " to " + rename.to())
            .addNetworks(rename.to());
    upkeep.rename(rename, record.build(), state -> copyChanges(rename, state.registers())).join();
  }

  /** Records a copy under its new name, with the owner's policy. */
  private static List<SetRegister> copyChanges(NetworkRename rename, Registers registers) {
    String owner = QualifiedName.owner(rename.from());
    var rows = new ExchangedRows(registers, owner);
    if (!rows.received().contains(rename.from())) {
      return List.of();
    }
    var changes = new ArrayList<>(rows.renaming(rename.from(), rename.to()));
    Registers.Value policy = registers.get(Sharing.CLOSED + owner);
    if (policy != null) {
      var closed =
          new HashMap<String, Collection<String>>(
              Sharing.of(policy.bytes().toStringUtf8()).closed());
      closed.computeIfAbsent(rename.to(), absent -> closed.get(rename.from()));
      closed.remove(rename.from());
      changes.add(
          registers.change(
              Sharing.CLOSED + owner, ByteString.copyFromUtf8(new Sharing(closed).toText())));
    }
    return changes;
  }

  private void moveShares(NetworkRename rename) {
    for (PartnerSetting partner : settings.all(Partner.KIND).values()) {
      if (!Partner.renamed(partner, rename).equals(partner)) {
        settings.update(
            Partner.KIND,
            partner.getCluster(),
            stored -> stored == null ? null : Partner.renamed(stored, rename));
      }
    }
  }

  private void set(String register, ByteString value) {
    SetRegister change = catalogue.state().registers().change(register, value);
    Applied applied = catalogue.propose(Entry.newBuilder().setSetRegister(change));
    if (!applied.hasDone()) {
      throw ApiException.unavailable("the register " + register + " could not be set");
    }
  }
}
