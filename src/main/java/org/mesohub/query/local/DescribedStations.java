package org.mesohub.query.local;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.EditScope;
import org.mesohub.observation.station.HistoryBuilder;
import org.mesohub.observation.station.JoinedHistory;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.Stamp;
import org.mesohub.storage.catalog.StationDescription;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationSummary;

/**
 * Matches descriptions and edits to stations, whatever the letter case of their networks and by any
 * of their ids. Stored keys keep their spelling. Immutable.
 */
public final class DescribedStations {
  /** The source of a station that only commands have described. */
  private static final String EDITED = "(edited)";

  /** Precedes the stamps of all edits. */
  private static final Stamp FIRST = new Stamp("", "", 0, Long.MIN_VALUE, "", Stamp.UNNAMED);

  private final SortedMap<StationKey, StationDescription> undated;
  private final Ledger ledger;
  private final Set<String> restricted;
  private final Map<StationKey, List<Edit>> entries = new HashMap<>();
  private final SortedSet<StationKey> keys;
  private final NetworkSpellings networks;

  /**
   * @param undated what station lists stored before feature level 13; edits apply on top of it
   * @param restricted networks under a sharing policy, which names one spelling: their descriptions
   *     must not appear under another
   */
  DescribedStations(
      SortedMap<StationKey, StationDescription> undated, Ledger ledger, Set<String> restricted) {
    this.undated = undated;
    this.ledger = ledger;
    this.restricted = restricted;
    for (Edit edit : ledger.inForce()) {
      if (edit.change() instanceof Change.Entry) {
        entries.computeIfAbsent(edit.station(), absent -> new ArrayList<>(1)).add(edit);
      }
    }
    var all = new TreeSet<>(undated.keySet());
    all.addAll(entries.keySet());
    List<StationKey> renamed = all.stream().filter(this::wasRenamed).toList();
    renamed.forEach(all::remove);
    renamed.forEach(id -> all.addAll(describedUnder(id)));
    this.networks = new NetworkSpellings(all.stream().map(StationKey::network).toList());
    if (entries.values().stream().anyMatch(DescribedStations::hasRemoval)) {
      all.removeIf(this::isRemoved);
    }
    this.keys = Collections.unmodifiableSortedSet(all);
  }

  /** The current id of the station that an id names. */
  StationKey current(StationKey id) {
    return ledger.renames().current(id);
  }

  /** The current id of the station that has some rows; null if they span a release of their id. */
  @Nullable StationKey stationOf(StationSummary rows) {
    StationKey first = ledger.renames().current(rows.key(), rows.firstMicros());
    return first.equals(ledger.renames().current(rows.key(), rows.lastMicros())) ? first : null;
  }

  /** All ids that name the same station as one, the current id first. */
  List<StationKey> idsOf(StationKey id) {
    return ledger.renames().idsOf(id);
  }

  /** A selection that names every id of the stations that it names by one. */
  Selection withAllIds(Selection selection) {
    return selection.withAllIds(ledger.renames());
  }

  boolean wasRenamed(StationKey id) {
    return !ledger.renames().events(id).isEmpty();
  }

  /** The stations that the records under an id describe, by that id if it still names them. */
  private List<StationKey> describedUnder(StationKey id) {
    StationKey named = current(id);
    return Stream.concat(undatedLine(id), entries.getOrDefault(id, List.of()).stream())
        .map(edit -> scope(edit, id))
        .distinct()
        .flatMap(scope -> scope.stations().stream())
        .map(station -> station.equals(named) ? id : station)
        .toList();
  }

  /** An undated description as an edit that precedes all others. */
  private Stream<Edit> undatedLine(StationKey key) {
    return Stream.ofNullable(undated.get(key))
        .map(one ->
            new Edit(key, TimeRange.ALL, Change.Describe.listed(one.description()), "", FIRST, 0));
  }

  /**
   * The scope of an edit among the ids of a renamed station, whatever its spelling of the network.
   */
  private EditScope scope(Edit edit, StationKey station) {
    var id = new StationKey(station.network(), edit.station().station());
    return Objects.requireNonNull(ledger.renames().scope(edit.of(id)));
  }

  /** Whether an edit under one of a station's {@link #spellings} was made for that station. */
  private boolean concerns(Edit edit, StationKey station) {
    return !wasRenamed(station) || scope(edit, station).stations().contains(current(station));
  }

  /** Whether an edit removes all records of a station, and not only those of a joined one. */
  private boolean removesAll(Edit edit, StationKey station) {
    return edit.change() instanceof Change.Remove
        && !(wasRenamed(station) && scope(edit, station).isPartial());
  }

  private static boolean hasRemoval(List<Edit> edits) {
    return edits.stream().anyMatch(edit -> edit.change() instanceof Change.Remove);
  }

  private boolean isRemoved(StationKey key) {
    List<Edit> edits = entries(key);
    if (!hasRemoval(edits)) {
      return false;
    }
    return removesAll(edits.get(edits.size() - 1), key)
        || (wasRenamed(key) && history(key, edits).isBlank());
  }

  /** The stations with a description, as they are stored: by former ids too. */
  public SortedSet<StationKey> keys() {
    return keys;
  }

  /** Whether a station has a description, under any of its spellings and ids. */
  public boolean describes(StationKey key) {
    return spellings(key, idsOf(key)).stream().anyMatch(keys::contains);
  }

  public SortedMap<StationKey, StationDescription> undated() {
    return undated;
  }

  /** All edits, those in pages too. */
  public Ledger ledger() {
    return ledger;
  }

  NetworkSpellings networks() {
    return networks;
  }

  /** The stations after an earlier commit. */
  public DescribedStations asOf(long commit) {
    return new DescribedStations(undated, ledger.asOf(commit), restricted);
  }

  /** The stations after some further edits. */
  public DescribedStations with(List<Edit> later) {
    return new DescribedStations(undated, ledger.with(later), restricted);
  }

  /** The keys under which a station may be described; its own spelling and current id come last. */
  private List<StationKey> spellings(StationKey key) {
    if (!wasRenamed(key)) {
      return spellings(key, List.of(key));
    }
    var ids = new LinkedHashSet<>(idsOf(key));
    ids.addAll(ledger.renames().related(key));
    return spellings(key, List.copyOf(ids));
  }

  private List<StationKey> spellings(StationKey key, List<StationKey> ids) {
    var all = new ArrayList<StationKey>(1);
    for (int i = ids.size() - 1; i >= 0; i--) {
      for (String network : networks.of(key.network())) {
        if (!network.equals(key.network()) && !restricted.contains(network)) {
          all.add(new StationKey(network, ids.get(i).station()));
        }
      }
      all.add(ids.get(i));
    }
    return all;
  }

  /** The edits in force that make the history of a station, in order. */
  public List<Edit> entries(StationKey key) {
    var edits = new ArrayList<Edit>(1);
    spellings(key).forEach(one -> edits.addAll(entries.getOrDefault(one, List.of())));
    edits.removeIf(edit -> !concerns(edit, key));
    edits.sort(Edit.ORDER);
    return withOwnAfterCopiedRemoval(key, edits);
  }

  /**
   * A removal that was copied from another cluster leaves this cluster's own records, as a copied
   * deletion leaves its own rows. The earlier own edits therefore apply after it.
   */
  private List<Edit> withOwnAfterCopiedRemoval(StationKey key, List<Edit> edits) {
    int end = edits.size();
    while (end > 0
        && (isOwn(edits.get(end - 1)) || !(edits.get(end - 1).change() instanceof Change.Remove))) {
      end--;
    }
    if (end == 0) {
      return edits;
    }
    List<Edit> earlier = edits.subList(0, end);
    var ordered = new ArrayList<Edit>();
    earlier.stream().filter(edit -> !isOwn(edit)).forEach(ordered::add);
    spellings(key).stream()
        .flatMap(this::undatedLine)
        .filter(line -> concerns(line, key))
        .forEach(ordered::add);
    earlier.stream().filter(DescribedStations::isOwn).forEach(ordered::add);
    ordered.addAll(edits.subList(end, edits.size()));
    return ordered;
  }

  private static boolean isOwn(Edit edit) {
    return edit.stamp().cluster().isEmpty();
  }

  private @Nullable StationDescription undated(StationKey key) {
    StationDescription merged = null;
    for (StationKey one : spellings(key)) {
      StationDescription later = undated.get(one);
      if (later != null
          && (!wasRenamed(key) || undatedLine(one).allMatch(line -> concerns(line, key)))) {
        merged = merged == null ? later : merged.with(later);
      }
    }
    return merged;
  }

  /** {@link RecordHistory#NONE} if nothing is recorded. */
  public RecordHistory history(StationKey key) {
    return history(key, entries(key));
  }

  /** The history that a station would have with other entries. */
  public RecordHistory history(StationKey key, List<Edit> edits) {
    StationDescription base = undated(key);
    if (!wasRenamed(key)) {
      return base(base).withAll(heeded(base, edits));
    }
    List<Edit> all =
        Stream.concat(
                spellings(key).stream().flatMap(this::undatedLine), heeded(base, edits).stream())
            .toList();
    return JoinedHistory.of(ledger.renames(), key, all);
  }

  /**
   * What a station has under exactly this spelling of its network, less what later lines of the
   * others contradict; null if there are no others.
   */
  public @Nullable RecordHistory ownHistory(StationKey key) {
    if (networks.of(key.network()).stream().allMatch(key.network()::equals)) {
      return null;
    }
    RecordHistory history = base(undated.get(key));
    var pending = new ArrayList<Edit>();
    for (Edit edit : entries(key)) {
      if (edit.station().network().equals(key.network())) {
        pending.add(edit);
      } else if (edit.change() instanceof Change.Describe other) {
        history = history.withAll(pending);
        pending.clear();
        if (!history.isDetailed()) {
          history =
              RecordHistory.of(
                  history.periods().get(0).description().withoutChangesOf(other.values()));
        }
      }
    }
    return history.withAll(pending);
  }

  /** An undated line that another cluster has copied here leaves this cluster's undated fields. */
  private static List<Edit> heeded(@Nullable StationDescription base, List<Edit> edits) {
    if (edits.stream().allMatch(DescribedStations::isOwn)) {
      return edits;
    }
    Description own = base == null ? Description.NONE : base.description();
    var heeded = new ArrayList<Edit>(edits.size());
    for (Edit edit : edits) {
      Change change = edit.change();
      if (change instanceof Change.Remove) {
        own = Description.NONE;
      } else if (change instanceof Change.Describe line && edit.period().equals(TimeRange.ALL)) {
        if (isOwn(edit)) {
          own = own.updatedBy(line.values());
        } else if (edit.stamp().isOfList()) {
          change =
              new Change.Describe(
                  line.values().withoutChangesOf(own),
                  line.cleared(),
                  line.identifiers(),
                  line.attributes(),
                  line.keepsHistory());
        }
      }
      heeded.add(edit.with(change));
    }
    return heeded;
  }

  private static RecordHistory base(@Nullable StationDescription undated) {
    return undated == null ? RecordHistory.NONE : RecordHistory.of(undated.description());
  }

  /** The source name of the last list that changed a station; empty without a description. */
  String source(StationKey key) {
    StationDescription base = undated(key);
    String source = base == null ? null : base.source();
    var history = new HistoryBuilder(base(base));
    List<Edit> edits = heeded(base, entries(key));
    for (Edit edit : edits) {
      boolean changes = (base == null && edits.size() == 1) || history.add(edit);
      if (removesAll(edit, key)) {
        source = null;
      } else if (source == null || (edit.stamp().isOfList() && changes)) {
        source = edit.stamp().isOfList() ? edit.stamp().source() : EDITED;
      }
    }
    return source == null || source.equals(Stamp.UNNAMED) ? "" : source;
  }

  /** The description under which a station is listed at a time. */
  StationDescription describe(StationKey key, long timeMicros) {
    Description listed = history(key).listedAt(timeMicros);
    return new StationDescription(key, listed, source(key));
  }

  /** The spellings under which the descriptions of a network may describe rows. */
  List<String> matches(String listed, NetworkSpellings rows) {
    return restricted.contains(listed) ? List.of() : rows.of(listed);
  }

  /** The key under which a described station without rows is listed: as its network's rows. */
  StationKey listedAs(StationKey key, NetworkSpellings rows) {
    String own = key.network();
    if (restricted.contains(own) || rows.contains(own)) {
      return key;
    }
    List<String> spellings = rows.of(own).isEmpty() ? networks.of(own) : rows.of(own);
    return new StationKey(spellings.get(0), key.station());
  }
}
