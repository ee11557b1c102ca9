package org.mesohub.grpc.wire;

import io.vertx.core.MultiMap;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutPreview;
import org.mesohub.format.Question;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.TypedNotes;
import org.mesohub.grpc.VersionCodec;
import org.mesohub.observation.Day;
import org.mesohub.observation.station.StoredId;
import org.mesohub.proto.v1.CacheStatus;
import org.mesohub.proto.v1.CompactResponse;
import org.mesohub.proto.v1.CopyHolder;
import org.mesohub.proto.v1.DayInfo;
import org.mesohub.proto.v1.DeleteResponse;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryHeader;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Reject;
import org.mesohub.proto.v1.RejectsResponse;
import org.mesohub.proto.v1.ScrubResponse;
import org.mesohub.proto.v1.Station;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.proto.v1.StatusResponse;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.EditCodec;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.store.RejectStore.Rejected;

/** Converts domain results to {@code mesohub.v1} response messages. */
public final class ResponseCodec {
  private static final String PEERS_TRAILER = "mesohub-peers";

  private ResponseCodec() {}

  public static PutResponse put(PutOutcome outcome) {
    PutOutcome.Span span = outcome.span();
    PutPreview preview = outcome.findings().preview();
    PutResponse.Builder response = PutResponse.newBuilder();
    if (preview != null) {
      response.setPreview(PreviewCodec.of(preview));
    }
    for (Question question : outcome.findings().questions()) {
      PreviewCodec.question(question, response.addQuestionsBuilder());
    }
    return response
        .setFirstDay(span == null ? "" : span.first().toString())
        .setLastDay(span == null ? "" : span.last().toString())
        .setStored(outcome.stored())
        .setUnchanged(outcome.unchanged())
        .setCorrected(outcome.corrected())
        .setRejected(outcome.rejected())
        .setFuture(outcome.future())
        .setCommit(outcome.commit())
        .setPutId(outcome.putId())
        .addAllFirstRejects(outcome.firstRejects().stream().map(ResponseCodec::reject).toList())
        .setFormat(outcome.format())
        .setReplayed(outcome.replayed())
        .setStations(outcome.stations())
        .setDays(outcome.days())
        .setTakenBy(outcome.takenBy())
        .setWithoutPosition(outcome.withoutPosition())
        .setRejectedCells(outcome.findings().rejectedCells())
        .addAllNotes(outcome.findings().notes())
        .addAllOtherReadings(outcome.findings().otherReadings())
        .putAllVariables(outcome.findings().variables())
        .addAllWarnings(outcome.findings().warnings())
        .addAllTypedNotices(NoticeCodec.write(outcome.findings().notices()))
        .build();
  }

  private static Reject reject(Rejected rejected) {
    return Reject.newBuilder()
        .setPutId(rejected.put())
        .setSource(rejected.source())
        .setLine(rejected.line())
        .setReason(rejected.reason())
        .setText(rejected.text())
        .setTimeUs(rejected.timeMicros())
        .build();
  }

  public static RejectsResponse rejects(List<Rejected> rejects) {
    return RejectsResponse.newBuilder()
        .addAllRejects(rejects.stream().map(ResponseCodec::reject).toList())
        .build();
  }

  public static QueryResponse header(AnswerHeader header) {
    var message =
        QueryHeader.newBuilder()
            .setCommit(header.commit())
            .addAllColumns(header.columns().stream().map(ColumnCodec::named).toList());
    if (header.context() != null) {
      message.setVersions(VersionCodec.write(header.context()));
    }
    return QueryResponse.newBuilder().setHeader(message).build();
  }

  /** Encodes the final message of a result, with its sources and peer outcomes. */
  public static QueryResponse end(AnswerStream result) {
    return end(result.sources(), result.peers());
  }

  public static QueryResponse end(AnswerSources sources, List<org.mesohub.api.PeerOutcome> peers) {
    var end = QueryEnd.newBuilder().setMoreSources(sources.hasMore());
    for (var source : sources.list()) {
      end.addSourcesBuilder()
          .setCluster(source.cluster())
          .setSource(source.source())
          .setLicence(source.licence());
    }
    for (var licensed : sources.licences()) {
      end.addLicencesBuilder()
          .setCluster(licensed.cluster())
          .setLicence(licensed.licence())
          .addAllNetworks(licensed.networks());
    }
    peers.forEach(peer -> end.addPeers(FederationCodec.write(peer)));
    return QueryResponse.newBuilder().setEnd(end).build();
  }

  /** Sets the trailer with the peer outcomes, if there are any. */
  public static void peers(MultiMap trailers, List<PeerOutcome> peers) {
    if (!peers.isEmpty()) {
      trailers.set(
          PEERS_TRAILER,
          peers.stream()
              .map(peer ->
                  URLEncoder.encode(peer.getCluster(), StandardCharsets.UTF_8)
                      + "="
                      + peer.getState())
              .collect(Collectors.joining(",")));
    }
  }

  /** Encodes a final message with peer outcomes but no sources. */
  public static QueryResponse end(List<org.mesohub.api.PeerOutcome> peers) {
    return end(new AnswerSources(), peers);
  }

  public static QueryResponse count(NodeApi.Counted counted) {
    return QueryResponse.newBuilder()
        .setHeader(QueryHeader.newBuilder().setCommit(counted.commit()).setCount(counted.rows()))
        .build();
  }

  public static StationInfo station(NodeApi.StationInfo station) {
    var info = StationInfo.newBuilder();
    if (station.history().isDetailed()) {
      info.setHistory(TypedNotes.withFields(EditCodec.write(station.history())));
    }
    NodeApi.ListedPlace listed = station.listed();
    if (!station.places().isEmpty()
        || !listed.equals(
            new NodeApi.ListedPlace(
                station.latitude(), station.longitude(), station.elevation()))) {
      info.getRecordedBuilder()
          .setLatitude(listed.latitude())
          .setLongitude(listed.longitude())
          .setElevationM(listed.elevationMetres());
    }
    for (var place : station.places()) {
      info.addPlacesBuilder()
          .setSinceUs(place.sinceMicros())
          .setLatitude(place.latitude())
          .setLongitude(place.longitude())
          .setElevationM(place.elevation());
    }
    return info.setStation(
            Station.newBuilder().setNetwork(station.key().network()).setId(station.key().station()))
        .setLatitude(station.latitude())
        .setLongitude(station.longitude())
        .setElevationM(station.elevationMetres())
        .setFirstUs(station.firstMicros())
        .setLastUs(station.lastMicros())
        .setRows(station.rows())
        .setName(station.name())
        .setState(station.state())
        .setCountry(station.country())
        .setNetworkName(station.networkName())
        .setStatus(station.status())
        .setTimeZone(station.timeZone())
        .setFileZone(station.description().implied().ofFiles())
        .setSiteZone(station.description().implied().ofSite())
        .addAllHeld(station.held().stream().sorted().map(ColumnCodec::identity).toList())
        .setSource(station.source())
        .addAllVariables(station.variables())
        .build();
  }

  public static DayInfo day(Map.Entry<Day, DayEntry> day) {
    return DayInfo.newBuilder()
        .setDay(day.getKey().toString())
        .setRows(day.getValue().rows())
        .addAllNetworks(day.getValue().present())
        .setVersion(day.getValue().version())
        .build();
  }

  public static DeleteResponse delete(NodeApi.DeleteOutcome outcome) {
    var response = DeleteResponse.newBuilder();
    for (StoredId stored : outcome.ids()) {
      var id = response.addIdsBuilder();
      id.getStationBuilder().setNetwork(stored.id().network()).setId(stored.id().station());
      EditCodec.bounds(stored.period(), id::setFromUs, id::setToUs);
    }
    return response
        .setDeleted(outcome.deleted())
        .addAllCopies(outcome.copies().stream().map(ResponseCodec::copy).toList())
        .setCommit(outcome.commit())
        .build();
  }

  static CopyHolder copy(org.mesohub.api.CopyHolder copy) {
    return CopyHolder.newBuilder()
        .setCluster(copy.cluster())
        .setEffect(CopyHolder.Effect.valueOf(copy.effect().name()))
        .build();
  }

  public static ScrubResponse scrub(NodeApi.ScrubStatus scrub) {
    return ScrubResponse.newBuilder()
        .setRound(scrub.round())
        .setRunning(scrub.running())
        .setChunksStored(scrub.stored())
        .setChunks(scrub.chunks())
        .setBytes(scrub.bytes())
        .setCorrupt(scrub.corrupt())
        .setHealed(scrub.healed())
        .setFailure(scrub.failure())
        .setDamage(DamageCodec.report(scrub.damage(), DamageCodec.LISTED_MAX))
        .build();
  }

  public static CompactResponse compact(NodeApi.CompactOutcome outcome) {
    return CompactResponse.newBuilder()
        .setDays(outcome.days())
        .setChunksBefore(outcome.chunksBefore())
        .setChunksAfter(outcome.chunksAfter())
        .setBytesBefore(outcome.bytesBefore())
        .setBytesAfter(outcome.bytesAfter())
        .build();
  }

  public static StatusResponse status(NodeApi.NodeStatus status, ResultCache.Counts cache) {
    return StatusResponse.newBuilder()
        .setCluster(status.clusterId())
        .setNode(status.nodeId())
        .setRole(status.role())
        .setTerm(status.term())
        .setLeader(status.leaderId())
        .setCommitIndex(status.commitIndex())
        .setAppliedIndex(status.appliedIndex())
        .setCommit(status.commit())
        .setHistoryFloor(status.historyFloor())
        .setDays(status.days())
        .setRows(status.rows())
        .setChunks(status.chunks())
        .setChunkBytes(status.chunkBytes())
        .setDiskBytes(status.diskBytes())
        .setVersion(status.version())
        .setUptimeS(status.uptimeSeconds())
        .addAllListening(status.listening())
        .addAllSetAside(status.setAside())
        .setDamage(DamageCodec.report(status.damage(), DamageCodec.LISTED_MAX))
        .setCache(
            CacheStatus.newBuilder()
                .setHits(cache.hits())
                .setMisses(cache.misses())
                .setShared(cache.shared())
                .setSentBytes(cache.bytes())
                .setSavedMs(cache.savedMillis())
                .setHeldBytes(cache.held().bytes())
                .setEvictions(cache.held().evictions())
                .setFailures(cache.held().failures()))
        .build();
  }
}
