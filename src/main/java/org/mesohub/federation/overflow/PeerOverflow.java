package org.mesohub.federation.overflow;

import io.vertx.core.Vertx;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi.Overflowing;
import org.mesohub.api.Overflow.Surplus;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.routing.Choice;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.peer.DaySetStore;
import org.mesohub.federation.peer.OverflowLocations;
import org.mesohub.federation.peer.OverflowTarget;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerProbe;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.PutToken;

/**
 * Redirects puts to one peer while this cluster is full. The peer receives them as ordinary client
 * puts, each atomic and under the client's idempotency key. Thread-safe.
 *
 * <p>The call {@code Take} is not used, because it is not atomic. Forwarding the client's bytes
 * would miss those already read, and allow no retry at a second peer.
 */
public final class PeerOverflow implements OverflowTarget {

  private static final int BATCH_ROWS = 8_192;

  private final Vertx vertx;
  private final String cluster;
  private final PeerTracker tracker;
  private final PeerClient client;
  private final OverflowLocations locations;
  private final SharingPolicies policies;
  private final AtomicLong puts = new AtomicLong();
  private final AtomicLong rows = new AtomicLong();
  private volatile String lastError = "";

  public PeerOverflow(
      Vertx vertx,
      String cluster,
      PeerTracker tracker,
      PeerClient client,
      OverflowLocations locations,
      SharingPolicies policies) {
    this.vertx = vertx;
    this.cluster = cluster;
    this.tracker = tracker;
    this.client = client;
    this.locations = locations;
    this.policies = policies;
  }

  @Override
  public String peer() {
    return tracker.cluster();
  }

  /** The counters, stored days and last error of overflow to this peer. */
  public Overflowing state() {
    return new Overflowing(
        true, puts.get(), rows.get(), locations.of(tracker.cluster()), lastError);
  }

  /**
   * Redirects a put; blocks. Fails as {@link PeerFailure} when the peer has not stored the put, and
   * as INDETERMINATE when it may have.
   */
  @Override
  public PutOutcome put(Surplus put) throws InterruptedException {
    try {
      PutOutcome result = store(put);
      puts.incrementAndGet();
      rows.addAndGet(result.stored() + result.unchanged() + result.corrected());
      lastError = "";
      return result;
    } catch (PeerFailure | ApiException e) {
      lastError = String.valueOf(e.getMessage());
      throw e;
    }
  }

  private PutOutcome store(Surplus put) throws InterruptedException {
    Choice allowed = policies.replicable(tracker.cluster(), Choice.ALL);
    Disclosures disclosed = policies.now().disclosedAlong(List.of(tracker.cluster()));
    for (String network : put.networks()) {
      Set<String> joint = tracker.peer().joint();
      if (!allowed.has(network) || (joint != null && !joint.contains(network))) {
        throw new PeerFailure(
            State.REFUSED,
            "it has no access to network "
                + network
                + (tracker.peer().joint() == null
                    ? " (federation.policies)"
                    : " (peer share --joint --allow copy)"));
      }
      for (Column column : put.columns()) {
        if (!disclosed.shows(network, column.variable())) {
          throw new PeerFailure(
              State.REFUSED,
              "%s of network %s is withheld from it (mesohub access show %2$s)"
                  .formatted(column.variable(), network));
        }
      }
    }
    if (tracker.breaker().isOpen()) {
      PeerProbe.probeIfDue(vertx, cluster, tracker, client);
      throw new PeerFailure(State.UNREACHABLE, "it has not responded recently", false);
    }
    Endpoint endpoint = client.endpoint();
    try {
      PutOutcome result = send(put);
      tracker.breaker().succeeded();
      return result;
    } catch (PeerFailure e) {
      if (e.state() == State.TIMEOUT) {
        client.abandon(endpoint);
      }
      if (e.isPeerFault()) {
        tracker.breaker().failed(System.nanoTime());
      }
      throw e;
    } catch (ApiException e) {
      throw e.reason() == ApiException.Reason.INDETERMINATE
          ? new ApiException(
              e.reason(),
              "this cluster is full, and %s may or may not have stored the put (%s): repeat with the same token"
                  .formatted(tracker.cluster(), e.getMessage()),
              e)
          : e;
    }
  }

  private PutOutcome send(Surplus put) throws InterruptedException {
    try (PutCall call = PutCall.open(vertx.getOrCreateContext(), client);
        var batches = new RowRebatcher(put.rows().get(), put.columns(), BATCH_ROWS)) {
      call.send(PutRequest.newBuilder().setHeader(header(put)).build());
      var days = new TreeMap<Integer, SortedSet<String>>();
      for (ObservationBatch batch = batches.next(); batch != null; batch = batches.next()) {
        DaySetStore.add(batch, days);
        for (PutRequest message : BatchCodec.putRequests(batch)) {
          call.send(message);
        }
      }
      locations.add(tracker.cluster(), days, System.nanoTime());
      PutResponse result = call.finish();
      return outcome(result);
    }
  }

  private static PutHeader.Builder header(Surplus put) {
    PutOptions options = put.options();
    var header =
        PutHeader.newBuilder()
            .setSource(options.source())
            .setLicence(options.licence())
            .addAllColumns(BatchCodec.columnsOf(put.columns()))
            .setPassedOn(true);
    PutOptions.Token token = options.token();
    if (token != null) {
      header.setToken(
          PutToken.newBuilder().setClient(token.client()).setSequence(token.sequence()));
    }
    return header;
  }

  private PutOutcome outcome(PutResponse result) {
    return new PutOutcome(
        result.getStored(),
        result.getUnchanged(),
        result.getCorrected(),
        result.getRejected(),
        result.getFuture(),
        0,
        result.getPutId(),
        result.getFormat(),
        result.getReplayed(),
        result.getStations(),
        result.getDays(),
        List.of(),
        null,
        tracker.cluster(),
        result.getWithoutPosition(),
        new PutFindings(0, List.of(), result.getWarningsList()));
  }
}
