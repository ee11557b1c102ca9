package org.mesohub.observation.station;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;

/**
 * A set of edits, with their withdrawals resolved. It depends on the set alone, so clusters that
 * have received the same edits in any order agree. Immutable.
 */
public final class Ledger {
  /** An edit of a partner's network is never a copy of another network's, whatever its id. */
  private static final Comparator<Edit> ORDER = Edit.ORDER.thenComparing(Ledger::partnerNetwork);

  public static final Ledger EMPTY = new Ledger(List.of());

  /** The reason of a withdrawal that also takes away the public mark of what it undoes. */
  public static final String MADE_PRIVATE = "made private";

  private final List<Edit> all;
  private final List<Edit> inForce;
  private final Renames renames;

  /** The withdrawals in force, by network and target. */
  private final Map<StationKey, Edit> withdrawals = new HashMap<>();

  /**
   * @param edits in any order; of those with one id and station, the first counts, and the others
   *     {@link Completion complete} it
   */
  public Ledger(Collection<Edit> edits) {
    var sorted = new ArrayList<>(edits);
    sorted.sort(ORDER);
    var distinct = new ArrayList<Edit>(sorted.size());
    for (Edit edit : sorted) {
      if (distinct.isEmpty()
          || edit.stamp().batch().isEmpty()
          || !distinct.getLast().station().station().equals(edit.station().station())
          || ORDER.compare(distinct.get(distinct.size() - 1), edit) != 0) {
        distinct.add(edit);
      } else {
        distinct.set(distinct.size() - 1, Completion.of(distinct.get(distinct.size() - 1), edit));
      }
    }
    // A withdrawal follows what it undoes, so the newest edit is always in force.
    var active = new ArrayList<Edit>();
    for (int i = distinct.size() - 1; i >= 0; i--) {
      Edit edit = distinct.get(i);
      if (withdrawalOf(edit) != null) {
        continue;
      }
      if (edit.change() instanceof Change.Withdraw withdraw) {
        withdrawals.put(new StationKey(edit.station().network(), withdraw.target()), edit);
      } else {
        active.add(edit);
      }
    }
    Collections.reverse(active);
    this.all = Collections.unmodifiableList(distinct);
    this.inForce = Collections.unmodifiableList(active);
    this.renames = new Renames(distinct);
  }

  /** In {@link Edit#ORDER}. */
  public List<Edit> all() {
    return all;
  }

  /** Without withdrawals and what they undo, in {@link Edit#ORDER}. */
  public List<Edit> inForce() {
    return inForce;
  }

  /**
   * What some edits in force stand for, by the current ids of their stations and in their order. A
   * partner's networks are left out.
   */
  <T> Map<StationKey, List<T>> ownByStation(Function<Edit, Optional<T>> meaning) {
    var found = new HashMap<StationKey, List<T>>();
    for (Edit edit : inForce) {
      if (meaning.apply(edit).isPresent() && partnerNetwork(edit).isEmpty()) {
        for (Edit part : renames.byStation(edit)) {
          meaning
              .apply(part)
              .ifPresent(found.computeIfAbsent(part.station(), absent -> new ArrayList<>())::add);
        }
      }
    }
    return found;
  }

  public Renames renames() {
    return renames;
  }

  /** The withdrawal that undoes an edit; null while the edit is in force. */
  public @Nullable Edit withdrawalOf(Edit edit) {
    if (withdrawals.isEmpty()) {
      return null;
    }
    String network = edit.station().network();
    Edit ofBatch = withdrawals.get(new StationKey(network, edit.stamp().batch()));
    return ofBatch != null ? ofBatch : withdrawals.get(new StationKey(network, edit.id()));
  }

  /** An edit without its public mark if it has since been {@link #MADE_PRIVATE}. */
  public Edit withPresentMark(Edit edit) {
    Edit withdrawal = edit.isPublic() ? withdrawalOf(edit) : null;
    return withdrawal != null && withdrawal.reason().equals(MADE_PRIVATE)
        ? edit.marked(false)
        : edit;
  }

  public Ledger with(List<Edit> others) {
    return others.isEmpty()
        ? this
        : new Ledger(Stream.concat(all.stream(), others.stream()).toList());
  }

  /** The edits that this cluster had after a commit, with their present marks. */
  public Ledger asOf(long commit) {
    List<Edit> earlier =
        all.stream()
            .filter(edit -> edit.stamp().commit() <= commit)
            .map(this::withPresentMark)
            .toList();
    return earlier.size() == all.size() ? this : new Ledger(earlier);
  }

  /**
   * The network of an edit if it is a partner's, else empty. A copy under a former name has the
   * same ids.
   */
  public static String partnerNetwork(Edit edit) {
    String network = edit.station().network();
    return QualifiedName.owner(network).isEmpty() ? "" : network;
  }
}
