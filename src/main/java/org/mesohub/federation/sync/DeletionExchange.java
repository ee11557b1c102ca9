package org.mesohub.federation.sync;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerDeletions;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.GiveRequest;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.SharedRows;
import org.mesohub.storage.segment.Tombstone;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the deletions that go to other clusters and applies those that come from them.
 * Thread-safe.
 *
 * <p>A tombstone is stored even without matching rows, to hide those that arrive later by another
 * route. Deletions have their own cursor, so a receiver that refuses them still gets rows.
 */
public record DeletionExchange(
    FederationSettings settings, LocalCommits commits, SharingPolicies policies)
    implements PeerDeletions {
  private static final Logger LOG = LoggerFactory.getLogger(DeletionExchange.class);

  /**
   * Maximum number of pulling clusters that are recorded. An entry that would exceed {@link
   * #PULLER_BYTES_MAX} is recorded as pulling all networks.
   */
  static final int PULLERS_MAX = 1_000;

  private static final int PULLER_BYTES_MAX = 1_024;

  /** A cluster that has pulled rows, and whether it applies deletions. */
  public record Puller(String cluster, Choice choice, boolean accepts) {}

  boolean accepts(String from) {
    return settings.acceptDeletionsFrom().contains(from);
  }

  @Override
  public boolean take(String from, List<Tombstone> deletions) {
    if (accepts(from)) {
      deletions.forEach(
          deletion -> PartnerCopies.requireJoint(settings, from, deletion.networks()));
      deletions.stream()
          .filter(
              deletion -> deletion.isReplicable() && !deletion.cluster().equals(settings.cluster()))
          .forEach(commits::deleteCopies);
    }
    return accepts(from);
  }

  /**
   * Applies a pulled deletion; false if a part is declined. A partner always deletes in its own
   * networks.
   */
  boolean takePulled(String from, Tombstone deletion) {
    if (!settings.partners().get().containsKey(from)) {
      return take(from, List.of(deletion));
    }
    Optional<Tombstone> part =
        deletion
            .ofNetworks(network -> accepts(from) || QualifiedName.owner(network).equals(from))
            .filter(one -> !one.networks().isEmpty() && !one.cluster().equals(settings.cluster()));
    part.ifPresent(commits::deleteCopies);
    return part.equals(Optional.of(deletion));
  }

  @Override
  public List<Tombstone> pull(String by, Choice choice, long after, boolean accepts) {
    recordPuller(new Puller(by, choice, accepts));
    Choice allowed = policies.pullable(by, choice);
    return outgoing(commits.now().tombstones(), by, allowed)
        .filter(deletion -> deletion.commit() > after)
        .map(deletion -> deletion.exported(settings.cluster()))
        .toList();
  }

  /** The tombstones that concern a cluster with copies of some rows, in commit order. */
  public static Stream<Tombstone> outgoing(List<Tombstone> all, String to, Choice choice) {
    return all.stream()
        .filter(deletion -> !deletion.cluster().equals(to) && overlaps(choice, deletion.range()))
        .flatMap(deletion -> deletion.ofNetworks(choice::has).stream());
  }

  private static boolean overlaps(Choice choice, TimeRange range) {
    return !range.isEmpty()
        && range.firstDay().epochDay() <= choice.lastDay()
        && choice.firstDay() <= range.lastDay().epochDay();
  }

  public static DaysPart days(Tombstone deletion) {
    return DaysPart.days(
        deletion.range().firstDay().epochDay(), deletion.range().lastDay().epochDay());
  }

  private void recordPuller(Puller puller) {
    Choice choice = puller.choice;
    var request =
        GiveRequest.newBuilder()
            .addAllNetworks(choice.networks())
            .setFirstDay(choice.firstDay())
            .setLastDay(choice.lastDay())
            .setAcceptsDeletions(puller.accepts)
            .setCluster(puller.cluster);
    if (request.build().getSerializedSize() > PULLER_BYTES_MAX) {
      request.clearNetworks();
    }
    ByteString value = request.build().toByteString();
    Registers registers = commits.now().registers();
    String name = SharedRows.PULLED_BY + puller.cluster;
    Registers.Value before = registers.get(name);
    boolean changes =
        before == null
            ? registers.startingWith(SharedRows.PULLED_BY).size() < PULLERS_MAX
            : !before.bytes().equals(value);
    if (changes && value.size() <= PULLER_BYTES_MAX && commits.leads()) {
      try {
        commits.set(registers.change(name, value));
      } catch (ApiException e) {
        LOG.warn(
            "could not record that {} pulls rows; its next pull retries: {}",
            puller.cluster,
            e.getMessage());
      }
    }
  }

  public List<Puller> pullers() {
    return commits.now().registers().startingWith(SharedRows.PULLED_BY).values().stream()
        .map(DeletionExchange::puller)
        .toList();
  }

  public static Puller puller(Registers.Value value) {
    try {
      GiveRequest request = GiveRequest.parseFrom(value.bytes());
      var choice =
          new Choice(
              new TreeSet<>(request.getNetworksList()),
              new TreeSet<>(),
              request.getFirstDay(),
              request.getLastDay());
      return new Puller(request.getCluster(), choice, request.getAcceptsDeletions());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the register of a pulling cluster is damaged", e);
    }
  }
}
