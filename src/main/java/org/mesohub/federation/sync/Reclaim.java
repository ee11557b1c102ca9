package org.mesohub.federation.sync;

import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.settings.ArchivedCopy;
import org.mesohub.api.settings.Partner;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.SingleResponseCalls;
import org.mesohub.grpc.PassedCodec;
import org.mesohub.grpc.PeerEditCodec;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.Meanings;
import org.mesohub.observation.NetworkAliases;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.Sensitivity;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.v1.LinkServiceGrpcClient;
import org.mesohub.proto.v1.NetworkDisclosure;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.proto.v1.ReclaimPart;
import org.mesohub.proto.v1.ReclaimRequest;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;

/**
 * Stores the copies that a partner returns as this cluster's own rows and edits. They keep their
 * times, so a value that was put later prevails, unless its source has only repeated itself. A
 * second run changes nothing. Blocks.
 */
public final class Reclaim {
  private static final int NAMED_MAX = 20;

  private final Vertx vertx;
  private final FederationSettings settings;
  private final LocalCommits commits;
  private final LongSupplier clockMicros;
  private final String partner;

  /** The networks of the announced copies, by the partner's names for them. */
  private final Map<String, String> networks = new TreeMap<>();

  /** By station, the meanings that curators have given to its reclaimed values. */
  private final Map<StationKey, Set<FieldMeaning>> curated = new TreeMap<>();

  /** By network, the weather variables that the reclaim has withheld. */
  private final Map<String, Set<String>> withheld = new TreeMap<>();

  private long rows;
  private long newRows;
  private long edits;

  public Reclaim(
      Vertx vertx,
      FederationSettings settings,
      LocalCommits commits,
      LongSupplier clockMicros,
      String partner) {
    this.vertx = vertx;
    this.settings = settings;
    this.commits = commits;
    this.clockMicros = clockMicros;
    this.partner = partner;
  }

  /** Returns the result for the operator. */
  public List<Notice> run(PeerClient client, List<String> requested) throws InterruptedException {
    var request = ReclaimRequest.newBuilder().addAllNetworks(requested).build();
    try (var stream = new PullStream<>(vertx, client, LinkServiceGrpcClient.Reclaim, request)) {
      ReclaimPart first =
          Objects.requireNonNullElse(stream.next(), ReclaimPart.getDefaultInstance());
      first.getCopiesList().forEach(copy -> accept(copy, requested));
      first.getPartialList().stream()
          .filter(had -> networks.containsKey(had.getNetwork()))
          .forEach(had ->
              withhold(
                  Objects.requireNonNull(networks.get(had.getNetwork())), had.getWithheldList()));
      for (ReclaimPart part = stream.next(); part != null; part = stream.next()) {
        if (part.getRows().hasEdits()) {
          storeEdits(part.getRows());
        } else if (part.hasRows()) {
          storeRows(PassedCodec.read(part.getRows()));
        }
      }
      withholdUnrecordedMarks();
      return describe(first);
    } catch (PeerFailure e) {
      String text = "cannot reclaim from " + partner + ": " + e.withoutDenial();
      throw e.state() == PeerOutcome.State.REFUSED || e.isDenied()
          ? ApiException.invalid(text)
          : ApiException.unavailable(
              text + "; what has arrived stays stored, and the command can be repeated");
    }
  }

  /** Keeps some weather variables of a network from visitors and partners. */
  private void withhold(String network, List<String> variables) {
    List<String> weather =
        variables.stream().filter(id -> Sensitivity.of(id) == Sensitivity.WEATHER).toList();
    if (!weather.isEmpty()) {
      commits.withhold(network, weather);
      withheld.computeIfAbsent(network, absent -> new TreeSet<>()).addAll(weather);
    }
  }

  /** New files would store a private sensor as weather, until its mark is repeated. */
  private void withholdUnrecordedMarks() {
    curated.forEach((station, fields) ->
        withhold(
            station.network(),
            fields.stream()
                .filter(field -> Sensitivity.of(field.column().variable()) == Sensitivity.PRIVATE)
                .filter(field -> !commits.isRecorded(station, field))
                .map(field -> Sensitivity.unmarked(field.column().variable()))
                .toList()));
  }

  /** A partner may fill only own networks, and only those that were requested. */
  private void accept(String name, List<String> requested) {
    String network =
        ArchivedCopy.parse(QualifiedName.of(name, partner)).map(ArchivedCopy::network).orElse("");
    if (network.isEmpty()
        || QualifiedName.isQualified(network)
        || !(requested.isEmpty() || requested.contains(network) || requested.contains(name))) {
      throw ApiException.invalid(
          "%s has offered the copy %s, which cannot be taken; nothing was stored: name the networks"
              .formatted(partner, name));
    }
    networks.put(network, settings.aliases().getOrDefault(network, network));
  }

  private StationKey local(StationKey sent) {
    String network = networks.get(sent.network());
    if (network == null) {
      throw ApiException.invalid(
          "%s has sent network %s, which it has not announced".formatted(partner, sent.network()));
    }
    return new StationKey(network, sent.station());
  }

  private void storeEdits(PassedRows message) {
    List<Edit> received =
        PeerEditCodec.read(message.getEdits().getEditsList(), partner).stream()
            .map(edit -> edit.of(local(edit.station())))
            .map(edit ->
                edit.stamp().cluster().equals(settings.cluster())
                    ? edit.stamped(edit.stamp().inCluster(""), edit.index())
                    : edit)
            .toList();
    if (!commits.takeEdits(received, partner)) {
      throw ApiException.unavailable(
          "a member of this cluster is down, or too old to store the rules: start or upgrade it, and repeat the command");
    }
    edits += received.size();
  }

  private void storeRows(VersionBatch sent) throws InterruptedException {
    List<Origin> origins = sent.origins().stream().map(this::local).toList();
    var batch =
        new VersionBatch(NetworkAliases.rekey(sent.rows(), this::local), origins, sent.origin());
    PutOutcome outcome = SingleResponseCalls.await(commits.take(batch, partner));
    newRows += outcome.stored() + outcome.corrected();
    rows += outcome.stored() + outcome.corrected() + outcome.unchanged();
    VersionBatch undone = commits.undoneCorrections(batch);
    if (undone != null) {
      SingleResponseCalls.await(commits.take(undone, partner));
    }
    noteMeanings(batch);
  }

  private void noteMeanings(VersionBatch batch) {
    ObservationBatch all = batch.rows();
    for (int row = 0; row < all.rows(); row++) {
      boolean isSuperseded =
          row + 1 < all.rows()
              && all.station()[row] == all.station()[row + 1]
              && all.timeMicros()[row] == all.timeMicros()[row + 1];
      StationKey key = all.stationAt(row);
      for (FieldMeaning field : batch.originAt(row).meanings().fields()) {
        if (!isSuperseded && field.isCurated()) {
          curated.computeIfAbsent(key, added -> new HashSet<>()).add(field);
        }
      }
    }
  }

  /** The stations and headings whose corrections the sensor records lack. */
  private List<String> unrecorded() {
    return curated.entrySet().stream()
        .flatMap(station ->
            station.getValue().stream()
                .filter(field -> !commits.isRecorded(station.getKey(), field))
                .map(field -> "'%s' of %s".formatted(field.heading(), station.getKey()))
                .distinct()
                .sorted())
        .toList();
  }

  /**
   * The commit numbers of the lost cluster mean nothing here, and the sensor records of this one
   * may lack corrections that the values have had.
   */
  private Origin local(Origin sent) {
    if (!sent.cluster().equals(settings.cluster())) {
      return sent;
    }
    Origin own = sent.rewritten(Math.min(sent.originTimeMicros(), clockMicros.getAsLong()));
    return own.meanings().equals(Meanings.NONE) ? own.with(Meanings.LOST) : own;
  }

  private List<Notice> describe(ReclaimPart first) {
    String names = String.join(",", networks.values());
    var lines = new ArrayList<String>();
    lines.add(
        String.format(
            Locale.ROOT,
            "reclaimed %s from %s (%s): %,d rows, of which %,d were missing or differed here, and %,d rules and station records",
            names,
            partner,
            String.join(", ", first.getCopiesList()),
            rows,
            newRows,
            edits));
    if (first.getOtherCopiesCount() > 0) {
      lines.add(
          "%s also has the copies %s, which may have other rows: name one to reclaim it"
              .formatted(partner, String.join(", ", first.getOtherCopiesList())));
    }
    Partner shares = settings.partners().get().get(partner);
    if (shares == null || !shares.granted(Grant.COPY).containsAll(networks.values())) {
      lines.add(
          "to let %1$s keep a copy again: mesohub peer share %1$s %2$s --allow copy"
              .formatted(partner, names));
    }
    withheld.forEach((network, variables) ->
        lines.add(
            "%1$s withholds %2$s, which it withheld before or had private sensors of: see mesohub access show %1$s"
                .formatted(network, String.join(", ", variables))));
    var notices = new ArrayList<>(Notice.notes(String.join("\n", lines)));
    var partial = new HashMap<String, NetworkDisclosure>();
    first.getPartialList().forEach(had -> partial.put(had.getNetwork(), had));
    networks.forEach((sent, network) -> {
      if (!first.getWholeList().contains(sent)) {
        notices.add(Notice.warning(PrivateParts.lacked(network, partial.get(sent))));
      }
    });
    List<String> unrecorded = unrecorded();
    if (!unrecorded.isEmpty()) {
      notices.add(
          Notice.warning(
              "the values of %s%s have corrections that the sensor records here lack; repeat those with 'mesohub sensors set --apply', so that new files are read alike, and indoor and private sensors stay so"
                  .formatted(
                      String.join(
                          ", ", unrecorded.subList(0, Math.min(NAMED_MAX, unrecorded.size()))),
                      unrecorded.size() > NAMED_MAX
                          ? " and " + (unrecorded.size() - NAMED_MAX) + " more"
                          : "")));
    }
    return notices;
  }
}
