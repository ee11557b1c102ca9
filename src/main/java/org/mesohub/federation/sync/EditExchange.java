package org.mesohub.federation.sync;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.protobuf.ByteString;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.Sharing;
import org.mesohub.api.settings.Partner;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.peer.EditAuthority;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.RulePeriod;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.catalog.Edits;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.SharedRows;

/**
 * Selects the records and rules of stations that go to other clusters, and stores those that come
 * from them. Thread-safe.
 */
public final class EditExchange {
  private static final ByteString YES = ByteString.copyFromUtf8("1");

  private record GapsKey(long editsCommit, Choice choice) {}

  private final FederationSettings settings;
  private final LocalCommits commits;
  private final SharingPolicies policies;
  private final DeletionExchange deletions;

  private final Cache<GapsKey, List<DaysPart>> gaps =
      Caffeine.newBuilder().maximumSize(1_000).executor(Runnable::run).build();

  public EditExchange(
      FederationSettings settings,
      LocalCommits commits,
      SharingPolicies policies,
      DeletionExchange deletions) {
    this.settings = settings;
    this.commits = commits;
    this.policies = policies;
    this.deletions = deletions;
  }

  /** Stores the edits of a peer that count here; false if a member cannot store them. Blocks. */
  public boolean take(String from, List<Edit> edits, Sharing sharing) {
    List<Edit> accepted = edits.stream().filter(new EditAuthority(settings)::accepts).toList();
    if (accepted.isEmpty()) {
      return true;
    }
    policies.recordReplicated(
        from,
        accepted.stream().map(edit -> edit.station().network()).collect(Collectors.toSet()),
        sharing);
    return commits.takeEdits(accepted, from);
  }

  /** The edits after a commit for a cluster with copies of some networks, of any days. Blocks. */
  public List<Edit> outgoing(String to, Choice choice, Disclosures disclosed, long after) {
    return commits.now().edits().commit() <= after
        ? List.of()
        : disclosed.edits(
            commits.editsAfter(after).stream()
                .filter(edit -> isChosen(edit, choice) && !edit.stamp().cluster().equals(to))
                .toList());
  }

  /** The copies of the edits that another cluster has made since a time. Blocks. */
  public List<Edit> madeBy(String author, long sinceMicros) {
    if (author.isEmpty()) { // the stamp of this cluster's own edits
      throw ApiException.invalid("cluster: expected the name of the calling cluster");
    }
    Choice merged = merged(author, Choice.ALL);
    if (merged == null) {
      return List.of();
    }
    List<Edit> made =
        commits.editsAfter(0).stream()
            .filter(edit -> edit.stamp().cluster().equals(author))
            .filter(edit -> edit.stamp().timeMicros() >= sinceMicros)
            .filter(edit -> merged.has(edit.station().network()))
            .toList();
    return policies.now().disclosedAlong(List.of(author)).edits(made);
  }

  /** Limits a partner to the joint networks, as others need {@link Reclaim}; null for none. */
  private @Nullable Choice merged(String peer, Choice choice) {
    Partner partner = settings.partners().get().get(peer);
    return partner == null ? choice : choice.within(partner.granted(Grant.JOINT));
  }

  /** The filters under which a peer gets copies of merged networks, by push or by pull. */
  List<Choice> copiedTo(Peer peer) {
    String name = peer.cluster();
    return Stream.concat(
            Stream.ofNullable(peer.push()).map(pushed -> policies.replicable(name, pushed)),
            deletions.pullers().stream()
                .filter(puller -> puller.cluster().equals(name))
                .map(puller -> policies.pullable(name, puller.choice())))
        .flatMap(choice -> Stream.ofNullable(merged(name, choice)))
        .toList();
  }

  /** A record also describes the stations of a restricted network in another letter case. */
  private static boolean isChosen(Edit edit, Choice choice) {
    String network = edit.station().network();
    return choice.has(network)
        && !(edit.change() instanceof Change.Entry
            && choice.closed().stream().anyMatch(network::equalsIgnoreCase));
  }

  /** The days on which copies without rules and renames give other results than this cluster. */
  public List<DaysPart> gaps(Choice choice) {
    Edits edits = commits.now().edits();
    return gaps.get(
        new GapsKey(edits.commit(), choice),
        key ->
            DaysPart.covering(
                edits.ledger().inForce().stream()
                    .filter(edit -> changesCopies(edit, choice))
                    .map(EditExchange::days)
                    .toList()));
  }

  /** Whether an edit is a rule or a rename that concerns some replicated rows. */
  public static boolean changesCopies(Edit edit, Choice choice) {
    DaysPart days = days(edit);
    return (edit.change() instanceof Change.Rule || edit.change() instanceof Change.Identity)
        && choice.has(edit.station().network())
        && days.firstDay() <= choice.lastDay()
        && choice.firstDay() <= days.lastDay();
  }

  private static DaysPart days(Edit edit) {
    TimeRange reach = RulePeriod.reach(edit);
    return DaysPart.days(reach.firstDay().epochDay(), reach.lastDay().epochDay());
  }

  /** Records whether a pulling cluster stores edits. Blocks. */
  public void pulledBy(String puller, boolean storesEdits) {
    Registers registers = commits.now().registers();
    Registers.Value before = registers.get(SharedRows.EDITS_PULLED_BY + puller);
    boolean changes =
        storesEdits
            ? before == null
                && registers.startingWith(SharedRows.EDITS_PULLED_BY).size()
                    < DeletionExchange.PULLERS_MAX
            : before != null;
    if (changes && commits.leads()) {
      commits.set(
          registers.change(
              SharedRows.EDITS_PULLED_BY + puller, storesEdits ? YES : ByteString.EMPTY));
    }
  }

  /** By cluster name, the filters of the pulling clusters that are not known to store edits. */
  public SortedMap<String, Choice> olderPullers() {
    var older = new TreeMap<String, Choice>();
    Registers registers = commits.now().registers();
    for (DeletionExchange.Puller puller : deletions.pullers()) {
      if (registers.get(SharedRows.EDITS_PULLED_BY + puller.cluster()) == null) {
        older.put(puller.cluster(), policies.replicable(puller.cluster(), puller.choice()));
      }
    }
    return older;
  }

  /** One sentence for each pulling cluster that lacks rules or renames. */
  public Stream<String> notices() {
    return commits.now().edits().isEmpty()
        ? Stream.empty()
        : olderPullers().entrySet().stream()
            .filter(puller -> !gaps(puller.getValue()).isEmpty())
            .map(puller -> tooOld(puller.getKey()));
  }

  /** The warning about a receiver that cannot store edits. */
  public static String tooOld(String receiver) {
    return ("cluster %1$s is too old to store flags, adjustments and renames: the copies that it has stay unchanged, and it gets no"
            + " more rows with adjusted or bad values, which retention does not keep for it; upgrade all members of %1$s")
        .formatted(receiver);
  }
}
