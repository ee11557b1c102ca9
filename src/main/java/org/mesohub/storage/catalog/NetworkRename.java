package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.RenameNetwork;
import org.mesohub.proto.internal.v1.Repeats;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.proto.internal.v1.SetRegister;
import org.mesohub.proto.internal.v1.StationPage;
import org.mesohub.proto.internal.v1.StoredEdits;
import org.mesohub.proto.internal.v1.Tombstone;
import org.mesohub.storage.catalog.Catalogue.Transition;
import org.mesohub.storage.segment.ChunkId;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/**
 * The part of the catalogue's transition function that renames a network. It swaps the two names,
 * so that an old deletion that names the unused one cannot cover the renamed rows.
 *
 * @param followsOwner whether it repeats the owner's rename of a partner's network. The new name
 *     may be in use already, so the names are not swapped.
 */
public record NetworkRename(String from, String to, boolean followsOwner) {
  public NetworkRename(String from, String to) {
    this(from, to, false);
  }

  /**
   * Whether it archives the copy of a partner's network, whose name stays in use, with this
   * cluster's own rules.
   */
  boolean isOfCopy() {
    return !followsOwner && QualifiedName.isQualified(from);
  }

  /** Whether a state has rows of a network, or rules that were made in its own cluster. */
  public static boolean hasContent(CatalogueState state, String network) {
    return state.days().values().stream().anyMatch(day -> day.networks().contains(network))
        || state.edits().batches().stream()
            .filter(batch -> batch.stamp().cluster().isEmpty())
            .flatMap(batch -> batch.inline().stream())
            .anyMatch(edit -> edit.station().network().equals(network));
  }

  /** The runs of the days that have the network, in the order of the log entry. */
  public List<RunRef> runs(CatalogueState state) {
    return state.days().values().stream()
        .filter(day -> day.networks().contains(from))
        .flatMap(day -> day.runs().stream())
        .distinct()
        .toList();
  }

  /** The pages that stay as they are: for a copy, those of this cluster's own edits. */
  public Set<ChunkId> keptPages(CatalogueState state) {
    return state.edits().batches().stream()
        .filter(batch -> isOfCopy() && batch.stamp().cluster().isEmpty())
        .flatMap(batch -> batch.pages().stream())
        .collect(Collectors.toSet());
  }

  /** A stored page of descriptions or edits after the rename. */
  public byte[] page(byte[] stored, boolean hasEdits) {
    StationPage.Builder page =
        StationPages.parse(stored, hasEdits ? StationPages.EDITS_FORMAT : StationPages.FORMAT)
            .toBuilder();
    page.getStationsBuilderList().forEach(one -> one.setNetwork(name(one.getNetwork())));
    page.getEditsBuilderList().forEach(one -> one.setNetwork(name(one.getNetwork())));
    return DeflatedPage.encode(page.build());
  }

  static Transition apply(CatalogueState state, RenameNetwork command) {
    if (command.getRunsEpoch() != state.runsEpoch()
        || command.getCondemnEpoch() != state.condemnEpoch()) {
      return Catalogue.conflict(state, "references to chunks changed concurrently");
    }
    var rename =
        new NetworkRename(command.getNetwork(), command.getNewName(), command.getFollowsOwner());
    CatalogueState next = state.committed();
    var settings = new ArrayList<>(command.getSettingsList());
    settings.addAll(NameRegisters.changes(next, rename));
    for (SetRegister setting : settings) {
      Transition set = Registers.set(next, setting);
      if (!set.answer().hasDone()) {
        return new Transition(state, set.answer());
      }
      next = set.state();
    }
    next = rename.days(next, command.getManifestsList());
    next = rename.stations(next, Catalogue.ids(command.getPagesList()));
    // A new epoch invalidates every commit that was prepared under the former name.
    return Catalogue.done(
        rename.history(next).withCondemned(next.condemned(), next.condemnEpoch() + 1));
  }

  private CatalogueState days(CatalogueState state, List<ByteString> manifests) {
    var replaced = new HashMap<RunRef, RunRef>();
    Iterator<ByteString> hashes = manifests.iterator();
    for (RunRef run : runs(state)) {
      ByteString hash = hashes.next();
      if (!hash.isEmpty()) {
        var body = new RunRef.Body.Stored(ChunkId.ofHash(hash.toByteArray()));
        replaced.put(run, new RunRef(run.commit(), run.commitTimeMicros(), body));
      }
    }
    var references = new InlineChunks.Change();
    var days = new TreeMap<>(state.days());
    days.replaceAll((day, old) -> {
      old.runs().stream().filter(replaced::containsKey).forEach(run -> references.add(run, -1));
      return new DayEntry(
          old.networks().contains(from) ? state.commit() : old.version(),
          map(old.runs(), run -> replaced.getOrDefault(run, run)),
          old.rows(),
          new TreeSet<>(names(old.networks())),
          old.superseded(),
          new TreeSet<>(names(old.emptied())));
    });
    return state.withDays(TreePMap.from(days), references);
  }

  private CatalogueState stations(CatalogueState state, List<ChunkId> pages) {
    var replaced = new HashMap<ChunkId, ChunkId>();
    for (int i = 0; i < pages.size(); i++) {
      replaced.put(state.stationPages().get(i), pages.get(i));
    }
    var batches = new ArrayList<StoredEdits>();
    for (EditBatch old : state.edits().batches()) {
      List<ChunkId> own = map(old.pages(), page -> replaced.getOrDefault(page, page));
      batches.add(
          new EditBatch(old.stamp(), map(old.inline(), this::edit), own, old.size()).toProto());
    }
    return state.withStationPages(pages).withEdits(Edits.fromProto(batches));
  }

  private Edit edit(Edit old) {
    if (isOfCopy() && old.stamp().cluster().isEmpty()) {
      return old;
    }
    return old.of(new StationKey(name(old.station().network()), old.station().station()));
  }

  private CatalogueState history(CatalogueState state) {
    Retention old = state.retention();
    Journal journal = Journal.of(old.journal().all().map(this::record).toList());
    var reversals = new Reversals(map(old.reversals().list(), this::reversal));
    return state
        .withRetention(
            new Retention(old.floor(), old.marks(), journal, reversals, old.restorations()))
        .withTombstones(
            map(
                state.tombstones(),
                one -> Tombstones.fromProto(tombstone(Tombstones.toProto(one)), one.commit())));
  }

  private ByteString record(CommitRecord old) {
    var next = old.toBuilder().clearNetworks().addAllNetworks(names(old.getNetworksList()));
    next.getRepeatsBuilderList().forEach(this::renameIn);
    return next.build().toByteString();
  }

  private Reversal reversal(Reversal old) {
    var next = old.toBuilder().clearNetworks().addAllNetworks(names(old.getNetworksList()));
    next.getRepeatsBuilderList().forEach(this::renameIn);
    return next.clearPutRows().addAllPutRows(map(old.getPutRowsList(), this::tombstone)).build();
  }

  private void renameIn(Repeats.Builder repeats) {
    repeats.getStationsBuilderList().forEach(one -> one.setNetwork(name(one.getNetwork())));
  }

  private Tombstone tombstone(Tombstone old) {
    var next = old.toBuilder().clearNetworks().addAllNetworks(names(old.getNetworksList()));
    for (int i = 0; i < old.getStationsCount(); i += 2) {
      next.setStations(i, name(old.getStations(i)));
    }
    return next.build();
  }

  private List<String> names(Collection<String> networks) {
    return networks.stream().map(this::name).toList();
  }

  private String name(String network) {
    if (network.equals(from)) {
      return to;
    }
    return network.equals(to) && !followsOwner ? from : network;
  }

  private static <T> PVector<T> map(List<T> items, UnaryOperator<T> change) {
    return TreePVector.from(items.stream().map(change).toList());
  }
}
