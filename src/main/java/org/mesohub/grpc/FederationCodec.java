package org.mesohub.grpc;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import org.mesohub.Internal;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.Copied;
import org.mesohub.api.FederationApi.Reachable;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerSettings;
import org.mesohub.api.RangeCodec;
import org.mesohub.api.RelayedList;
import org.mesohub.api.RelayedQuery;
import org.mesohub.api.routing.About;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.DayFilter;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.RequestId;
import org.mesohub.api.routing.Ticket;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.CopiedRows;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.RelayedQuery.Rules;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VersionRead;

/**
 * Converts the messages of {@code mesohub.v1.FederationService} to and from domain values. Decoding
 * validates, and fails as INVALID with the field's name.
 */
public final class FederationCodec {
  private static final int ID_BYTES = 16;

  /**
   * Filter size above which a nearly empty encoding is refused, since decoding allocates all bits.
   */
  private static final int UNCHECKED_BITS_MAX = 1 << 20;

  private static final int BITS_PER_BYTE_MAX = 8 * 64;

  /** Most networks of a digest. */
  static final int NETWORKS_MAX = 100_000;

  /** Most clusters that are reachable through one peer. */
  static final int REACHABLE_MAX = 1_000;

  private static final int TEXT_CHARS_MAX = 500;
  private static final int NAME_BYTES_MAX = 128;

  private FederationCodec() {}

  /**
   * Decodes a digest; fails as INVALID.
   *
   * @param cluster the cluster whose data it summarizes
   */
  public static Digest read(String cluster, org.mesohub.proto.v1.Digest digest) {
    if (digest.getNetworksCount() > NETWORKS_MAX) {
      throw invalid("digest.networks: " + digest.getNetworksCount() + ", at most " + NETWORKS_MAX);
    }
    long bytes = digest.getFilter().size();
    if (digest.getBits() > UNCHECKED_BITS_MAX && digest.getBits() > BITS_PER_BYTE_MAX * bytes) {
      throw invalid(
          "digest.bits: %d bits in %d bytes, nearly all of them zero"
              .formatted(digest.getBits(), bytes));
    }
    try {
      return new Digest(
          cluster,
          digest.getGeneration(),
          digest.getVersion(),
          digest.getCompleteToUs(),
          digest.getFirstDay(),
          digest.getLastDay(),
          Collections.unmodifiableSortedSet(new TreeSet<>(digest.getNetworksList())),
          DayFilter.of(digest.getBits(), digest.getHashes(), digest.getFilter().toByteArray()),
          digest.getObjects());
    } catch (IllegalArgumentException e) {
      throw invalid("digest: " + e.getMessage());
    }
  }

  public static org.mesohub.proto.v1.About write(About about) {
    return org.mesohub.proto.v1.About.newBuilder()
        .setIdentity(ByteString.copyFrom(HexFormat.of().parseHex(about.identity())))
        .addAllOwned(about.owned())
        .setSkippedCommits(about.skippedCommits())
        .build();
  }

  /** Decodes a cluster's identity and owned networks; fails as INVALID. */
  public static About read(String cluster, org.mesohub.proto.v1.About about) {
    if (about.getIdentity().size() > NAME_BYTES_MAX || about.getOwnedCount() > NETWORKS_MAX) {
      throw invalid("about: the identity or the list of networks exceeds its limit");
    }
    return new About(
        cluster,
        HexFormat.of().formatHex(about.getIdentity().toByteArray()),
        Collections.unmodifiableSortedSet(new TreeSet<>(about.getOwnedList())),
        about.getSkippedCommits());
  }

  public static CopiedRows write(Copied copied) {
    Choice choice = copied.choice();
    return CopiedRows.newBuilder()
        .setCommit(copied.commit())
        .addAllGaps(copied.gaps().stream().map(FederationCodec::write).toList())
        .addAllNetworks(choice.networks())
        .setFirstDay(choice.firstDay())
        .setLastDay(choice.lastDay())
        .setTaker(ByteString.copyFrom(HexFormat.of().parseHex(copied.taker())))
        .build();
  }

  static Copied read(CopiedRows copied) {
    if (copied.getNetworksCount() > NETWORKS_MAX) {
      throw invalid("copied.networks: " + copied.getNetworksCount() + ", at most " + NETWORKS_MAX);
    }
    return new Copied(
        copied.getCommit(),
        new Choice(
            new TreeSet<>(copied.getNetworksList()),
            Collections.emptySortedSet(),
            copied.getFirstDay(),
            copied.getLastDay()),
        HexFormat.of().formatHex(copied.getTaker().toByteArray()),
        parts(copied.getGapsList()));
  }

  /**
   * Decodes the clusters reachable through a peer; fails as INVALID above {@link #REACHABLE_MAX}.
   */
  public static List<Reachable> reachable(List<org.mesohub.proto.v1.Reachable> messages) {
    if (messages.size() > REACHABLE_MAX) {
      throw invalid("reachable: " + messages.size() + " clusters, at most " + REACHABLE_MAX);
    }

    return messages.stream()
        .map(other ->
            new Reachable(
                other.getCluster(),
                other.getHops(),
                other.getVersion(),
                other.getAgeMs(),
                null,
                other.hasAbout() ? read(other.getCluster(), other.getAbout()) : null))
        .toList();
  }

  public static org.mesohub.proto.v1.RelayedQuery write(RelayedQuery forwarded) {
    var message =
        org.mesohub.proto.v1.RelayedQuery.newBuilder()
            .setTicket(write(forwarded.ticket()))
            .setQuery(write(forwarded.query()))
            .setLatest(forwarded.latest())
            .setPatienceMs(forwarded.patienceMillis())
            .setAlone(forwarded.alone())
            .setKnowsMoves(true)
            .setForTotals(forwarded.query().rules() == RuleMode.FOR_TOTALS)
            .setRules(Rules.valueOf(forwarded.query().rules().general().name()));
    Query query = forwarded.query();
    VersionRead versions = query.versions();
    if (versions != null) {
      message
          .setQuery(write(VersionRead.fallback(query, query.selection().bbox())))
          .setVersions(VersionCodec.write(versions, query.selection()));
    }

    forwarded.parts().forEach(part -> message.addParts(write(part)));
    return message.build();
  }

  private static org.mesohub.proto.v1.DaysPart write(DaysPart part) {
    boolean many = part.networks().size() > RequestCodec.LIST_MAX;
    return org.mesohub.proto.v1.DaysPart.newBuilder()
        .setFirstDay(part.firstDay())
        .setLastDay(part.lastDay())
        .addAllNetworks(many ? List.of() : part.networks())
        .build();
  }

  public static org.mesohub.proto.v1.PeerSettings write(PeerSettings peer) {
    return org.mesohub.proto.v1.PeerSettings.newBuilder()
        .setCluster(peer.cluster())
        .addAllEndpoints(peer.endpoints())
        .setDial(peer.dial())
        .setToken(peer.token())
        .setFingerprint(peer.fingerprint())
        .setAuthority(peer.authority())
        .build();
  }

  public static PeerSettings read(org.mesohub.proto.v1.PeerSettings peer) {
    return new PeerSettings(
        peer.getCluster(),
        peer.getEndpointsList(),
        peer.getDial(),
        peer.getToken(),
        peer.getFingerprint(),
        peer.getAuthority());
  }

  public static org.mesohub.proto.v1.RelayedList write(RelayedList forwarded) {
    return org.mesohub.proto.v1.RelayedList.newBuilder()
        .setTicket(write(forwarded.ticket()))
        .setSelection(write(forwarded.selection()))
        .setPatienceMs(forwarded.patienceMillis())
        .build();
  }

  @Internal
  public static RelayedList read(org.mesohub.proto.v1.RelayedList message) {
    return new RelayedList(
        read(message.getTicket()),
        RequestCodec.selection(message.getSelection()),
        Math.max(0, message.getPatienceMs()));
  }

  @Internal
  public static RelayedQuery read(org.mesohub.proto.v1.RelayedQuery message) {
    if (!message.hasTicket() || !message.hasQuery()) {
      throw invalid("ticket, query: both are required");
    }
    if (!message.getKnowsMoves()) {
      throw invalid(
          "the calling cluster runs a release that would apply rules and moves wrongly: install release %s there first"
              .formatted(FederationApi.RELEASE_MIN));
    }
    QueryRequest.Builder request = message.getQuery().toBuilder();
    request.getSelectionBuilder().addAllWhere(message.getVersions().getWhereList());
    Query query = RequestCodec.query(request.build()).toBuilder().rules(rules(message)).build();
    if (query.history() || query.asOfCommit() != 0 || message.getQuery().getCountOnly()) {
      throw invalid("query: history, commits and counts are not forwarded between clusters");
    }
    return new RelayedQuery(
        read(message.getTicket()),
        message.hasVersions()
            ? query.asVersions(VersionCodec.read(message.getVersions()))
            : query.stamp(),
        message.getLatest(),
        parts(message.getPartsList()),
        Math.max(0, message.getPatienceMs()),
        message.getAlone());
  }

  private static RuleMode rules(org.mesohub.proto.v1.RelayedQuery message) {
    return switch (message.getRules()) {
      case WITHOUT_BAD -> message.getForTotals() ? RuleMode.FOR_TOTALS : RuleMode.WITHOUT_BAD;
      case APPLY, RAW -> RuleMode.valueOf(message.getRules().name());
      case RULES_UNSPECIFIED -> throw invalid("rules: a mode is required");
      case UNRECOGNIZED ->
          throw invalid("rules: the mode is of a newer release; upgrade this cluster");
    };
  }

  private static List<DaysPart> parts(List<org.mesohub.proto.v1.DaysPart> messages) {
    if (messages.size() > DaysPart.PARTS_MAX) {
      throw invalid("parts: " + messages.size() + ", at most " + DaysPart.PARTS_MAX);
    }
    var parts = new ArrayList<DaysPart>(messages.size());
    for (int i = 0; i < messages.size(); i++) {
      org.mesohub.proto.v1.DaysPart part = messages.get(i);
      boolean ordered =
          part.getFirstDay() <= part.getLastDay()
              && (i == 0 || messages.get(i - 1).getLastDay() < part.getFirstDay());
      if (!ordered) {
        throw invalid("parts[" + i + "]: days must ascend from part to part without overlap");
      }
      if (part.getNetworksCount() > RequestCodec.LIST_MAX) {
        throw invalid("parts[" + i + "].networks: at most " + RequestCodec.LIST_MAX);
      }
      parts.add(
          new DaysPart(
              part.getFirstDay(), part.getLastDay(), new TreeSet<>(part.getNetworksList())));
    }
    return parts;
  }

  public static org.mesohub.proto.v1.Ticket write(Ticket ticket) {

    return org.mesohub.proto.v1.Ticket.newBuilder()
        .setRequestId(write(ticket.requestId()))
        .setOrigin(ticket.origin())
        .addAllPath(ticket.path())
        .addAllAsked(ticket.asked())
        .setHopsLeft(ticket.hopsLeft())
        .setCallsLeft(ticket.callsLeft())
        .build();
  }

  public static ByteString write(RequestId id) {
    return ByteString.copyFrom(
        ByteBuffer.allocate(ID_BYTES).putLong(id.high()).putLong(id.low()).array());
  }

  public static Ticket read(org.mesohub.proto.v1.Ticket ticket) {
    if (ticket.getRequestId().size() != ID_BYTES) {
      throw invalid("ticket.request_id: 16 bytes are required");
    }
    if (ticket.getAskedCount() > REACHABLE_MAX) {
      throw invalid("ticket.asked: at most " + REACHABLE_MAX + " names of clusters");
    }
    if (ticket.getPathCount() > Ticket.PATH_MAX
        || ticket.getPathList().stream().anyMatch(name -> name.length() > NAME_BYTES_MAX)) {
      throw invalid("ticket.path: at most " + Ticket.PATH_MAX + " names of clusters");
    }
    ByteBuffer id = ticket.getRequestId().asReadOnlyByteBuffer();
    try {
      return new Ticket(
          new RequestId(id.getLong(), id.getLong()),
          ticket.getOrigin(),
          ticket.getPathList(),
          new TreeSet<>(ticket.getAskedList()),
          ticket.getHopsLeft(),
          ticket.getCallsLeft());
    } catch (IllegalArgumentException e) {
      throw invalid("ticket: " + e.getMessage());
    }
  }

  private static QueryRequest write(Query query) {
    return QueryRequest.newBuilder()
        .setSelection(write(query.selection()))
        .addAllVariables(query.variables())
        .setUnits(query.units())
        .setLimit(query.limit())
        .setQuality(
            switch (query.quality()) {
              case KEEP -> org.mesohub.proto.v1.Quality.QUALITY_UNSPECIFIED;
              case MARK -> org.mesohub.proto.v1.Quality.QUALITY_MARK;
              case REMOVE -> org.mesohub.proto.v1.Quality.QUALITY_REMOVE;
            })
        .build();
  }

  @Internal
  public static org.mesohub.proto.v1.Selection write(Selection selection) {
    var message = org.mesohub.proto.v1.Selection.newBuilder();
    if (!selection.range().equals(TimeRange.ALL)) {
      RangeCodec.write(selection.range(), message);
    }
    for (StationSelector station : selection.stations()) {
      message.addStations(
          station.network().isEmpty() && station.station().indexOf('/') < 0
              ? station.station()
              : station.network() + "/" + station.station());
    }
    message.addAllNetworks(new TreeSet<>(selection.networks()));
    BoundingBox box = selection.bbox();
    if (box != null) {
      message.setBbox(
          org.mesohub.proto.v1.BoundingBox.newBuilder()
              .setWest(box.west())
              .setSouth(box.south())
              .setEast(box.east())
              .setNorth(box.north()));
    }
    for (Condition condition : selection.where()) {
      message.addWhere(
          org.mesohub.proto.v1.Condition.newBuilder()
              .setVariable(condition.variable())
              .setOp(org.mesohub.proto.v1.Condition.Op.valueOf(condition.op().name()))
              .addAllValues(condition.values())
              .setUnit(condition.unit()));
    }
    return message.build();
  }

  @Internal
  public static org.mesohub.proto.v1.PeerOutcome write(PeerOutcome outcome) {
    var message = org.mesohub.proto.v1.PeerOutcome.newBuilder();
    if (outcome.copyMicros() != 0) {
      message.setCopyCompleteUs(outcome.copyMicros());
    }
    return message
        .setCluster(outcome.cluster())
        .setState(org.mesohub.proto.v1.PeerOutcome.State.valueOf(outcome.state().name()))
        .setRows(outcome.rows())
        .setText(outcome.text())
        .addAllEndpoints(outcome.endpoints())
        .addAllTypedNotices(NoticeCodec.write(outcome.warnings()))
        .build();
  }

  /** Decodes the peer outcomes of a response; states of a later release count as PARTIAL. */
  public static List<PeerOutcome> outcomes(List<org.mesohub.proto.v1.PeerOutcome> messages) {
    var outcomes = new ArrayList<PeerOutcome>();
    for (org.mesohub.proto.v1.PeerOutcome message :
        messages.subList(0, Math.min(messages.size(), REACHABLE_MAX))) {
      PeerOutcome.State state;
      try {
        state = PeerOutcome.State.valueOf(message.getState().name());
      } catch (IllegalArgumentException e) {
        state = PeerOutcome.State.PARTIAL;
      }
      outcomes.add(
          new PeerOutcome(
              message.getCluster(),
              state,
              message.getRows(),
              message
                  .getText()
                  .substring(0, Math.min(message.getText().length(), TEXT_CHARS_MAX))));
    }
    return outcomes;
  }
}
