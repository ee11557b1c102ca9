package org.mesohub.federation.peer;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.observation.NetworkAliases;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.proto.v1.DayInfo;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.Ticket;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * Translates the network names in the messages between clusters. What concerns only networks that
 * do not cross the link is removed.
 */
public final class LinkMessages {
  /**
   * By message, the fields that name networks or contain such fields. A message is dropped when it
   * loses all values of one, since an empty list would select everything. A question mark allows
   * that loss.
   */
  static final Map<String, List<String>> FIELDS =
      """
      About owned?
      Announcement shares? descriptions? former_names? disclosures? ruled?
      CheckRequest selection
      ClosedNetwork network
      CopiedRows networks gaps?
      DayInfo networks
      DaysPart networks
      DaysResponse days?
      DigestUpdate reachable about copied? announcement
      Entry network
      FormerName name network
      GiveRequest networks given? keeps_unread? without_rows?
      GivenNetworks networks?
      GivenRows rows policies deletion present_only
      InsidePeriod station
      LicensedNetworks networks
      NetworkDisclosure network
      NetworkShare network
      OverviewRequest selection
      PassedDeletions deletions?
      PassedEdits edits?
      PassedPolicies networks? closed?
      PassedRows closed? edits
      QueryEnd licences?
      QueryHeader versions
      QueryRequest selection
      QueryResponse header end
      Reachable about
      ReadableNetwork network
      RelayedList ticket selection
      RelayedQuery ticket query parts versions
      RelayedQuestion ticket readable statistics report workbook check overview table rules?
      ReportRequest station
      RevertedVersions selection
      RowDeletion selection reverted
      RuledTimes network
      Selection stations networks
      Station network
      StationEdit network
      StationHistory notes?
      StationInfo station history
      StationsResponse stations?
      StatsRequest selection
      TableQuestion query
      VersionContext deletions? listed? edits? moved?
      VersionRequest unfiltered?
      WorkbookRequest networks stations
      """
          .lines()
          .map(line -> List.of(line.split(" ")))
          .collect(Collectors.toMap(row -> row.get(0), row -> row.subList(1, row.size())));

  private final PeerTracker peer;
  private final LinkNames names;
  private final boolean incoming;

  private LinkMessages(PeerTracker peer, LinkNames names, boolean incoming) {
    this.peer = peer;
    this.names = names;
    this.incoming = incoming;
  }

  /** Null if the message concerns no network that the peer can hold. */
  public static <M extends Message> @Nullable M toRemote(
      PeerTracker peer, LinkNames names, M message) {
    return new LinkMessages(peer, names, false).translate(message);
  }

  /** Null if the message concerns no network that is accepted from the peer. */
  public static <M extends Message> @Nullable M toLocal(PeerTracker peer, M message) {
    return new LinkMessages(peer, peer.names(), true).translate(message);
  }

  /** Translates a response of a type that is never dropped as a whole. */
  public static <M extends Message> M toLocal(PeerTracker peer, LinkNames names, M response) {
    return Objects.requireNonNull(new LinkMessages(peer, names, true).translate(response));
  }

  /** The accepted rows in their order, which may no longer be key order; null for none. */
  public static @Nullable AnswerBatch toLocal(LinkNames names, AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    var local = new HashMap<String, String>();
    boolean all = true;
    for (StationKey station : rows.stations()) {
      all &= local.computeIfAbsent(station.network(), names::toLocal) != null;
    }
    AnswerBatch accepted = batch;
    if (!all) {
      int[] picks =
          IntStream.range(0, rows.rows())
              .filter(row -> local.containsKey(rows.stationAt(row).network()))
              .toArray();
      if (picks.length == 0) {
        return null;
      }
      accepted = batch.gather(picks);
    }
    local.entrySet().removeIf(name -> name.getKey().equals(name.getValue()));
    return new AnswerBatch(
        NetworkAliases.resolve(accepted.rows(), local),
        accepted.flags(),
        accepted.origins(),
        accepted.origin(),
        accepted.sources());
  }

  @SuppressWarnings("unchecked") // a builder builds the type of its message
  private <M extends Message> @Nullable M translate(M message) {
    Message result = message;
    for (String entry : FIELDS.getOrDefault(message.getDescriptorForType().getName(), List.of())) {
      FieldDescriptor field =
          message.getDescriptorForType().findFieldByName(entry.replace("?", ""));
      if (field.hasPresence() && !message.hasField(field)) {
        continue;
      }
      Object value = message.getField(field);
      List<?> before = value instanceof List<?> list ? list : List.of(value);
      List<?> after =
          before.stream().map(one -> translate(field, one)).filter(Objects::nonNull).toList();
      if (after.equals(before)) {
        continue;
      }
      if (!after.isEmpty()) {
        result =
            result.toBuilder().setField(field, field.isRepeated() ? after : after.get(0)).build();
      } else if (entry.endsWith("?")) {
        result = result.toBuilder().clearField(field).build();
      } else {
        return null;
      }
    }
    return (M) result;
  }

  private @Nullable Object translate(FieldDescriptor field, Object value) {
    if (value instanceof Ticket ticket) {
      return forLink(ticket);
    }
    if (value instanceof Message message) {
      Message translated = translate(message);
      if (translated instanceof DayInfo day
          && day.getNetworksCount() < ((DayInfo) message).getNetworksCount()) {
        return day.toBuilder().clearRows().build(); // the count includes the removed networks
      }
      return translated instanceof Selection selection && incoming
          ? bounded(selection)
          : translated;
    }
    if (!field.getName().startsWith("station")) {
      return network((String) value);
    }
    var selector = StationSelector.parse((String) value);
    if (selector.network().isEmpty()) {
      return value;
    }
    String network = network(selector.network());
    return network == null ? null : network + "/" + selector.station();
  }

  private Ticket forLink(Ticket ticket) {
    // The peer must not query a cluster whose rows would not be accepted from it.
    var asked = new TreeSet<>(names.excluded());
    ticket.getPathList().forEach(asked::remove);
    asked.addAll(ticket.getAskedList());
    asked.removeAll(names.use().reached());
    Ticket.Builder next = ticket.toBuilder().clearAsked().addAllAsked(asked);
    if (names.isPartner()) {
      // An owner shares other networks on each route, so a second arrival is no duplicate.
      next.setRequestId(FederationCodec.write(RequestIds.random()));
    }
    return next.build();
  }

  private @Nullable String network(String name) {
    return incoming ? names.toLocal(name) : names.toRemote(name);
  }

  /** A partner's selection of any network covers only those that it is known to have. */
  private @Nullable Selection bounded(Selection selection) {
    if (!names.isPartner() || selection.getNetworksCount() > 0) {
      return selection;
    }
    Set<String> networks = NetworkOwners.at(peer);
    return networks.isEmpty() ? null : selection.toBuilder().addAllNetworks(networks).build();
  }
}
