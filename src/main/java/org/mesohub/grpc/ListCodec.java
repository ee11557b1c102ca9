package org.mesohub.grpc;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.grpc.wire.ColumnCodec;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.ImpliedZones;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.proto.v1.DayInfo;
import org.mesohub.proto.v1.RecordedPosition;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.StationPlace;
import org.pcollections.TreePVector;

/** Decodes the lists of another cluster. A malformed entry fails as INVALID. */
public final class ListCodec {
  private ListCodec() {}

  public static NodeApi.StationInfo station(StationInfo station) {
    String network = station.getStation().getNetwork();
    String id = station.getStation().getId();
    if (network.isEmpty()
        || id.isEmpty()
        || StationKey.isTooLong(network)
        || StationKey.isTooLong(id)) {
      throw ApiException.invalid("a station has an invalid name");
    }
    Description description =
        Description.from(field ->
            switch (field) {
              case LATITUDE -> number(station.getLatitude());
              case LONGITUDE -> number(station.getLongitude());
              case ELEVATION -> number(station.getElevationM());
              case NAME -> station.getName();
              case STATE -> station.getState();
              case COUNTRY -> station.getCountry();
              case NETWORK_NAME -> station.getNetworkName();
              case STATUS -> station.getStatus();
              case TIME_ZONE -> station.getTimeZone();
            });
    Period recorded = Period.always(description.withPositionOf(recorded(station, description)));
    return new NodeApi.StationInfo(
        new StationKey(network, id),
        description.with(impliedZones(station)),
        station.getFirstUs(),
        station.getLastUs(),
        Math.max(0, station.getRows()),
        station.getSource(),
        List.copyOf(station.getVariablesList()),
        station.getPlacesList().stream()
            .filter(at -> Double.isFinite(at.getLatitude() + at.getLongitude()))
            .sorted(Comparator.comparingLong(at -> at.getSinceUs()))
            .map(at ->
                new StationPlace(
                    at.getSinceUs(),
                    at.getLatitude(),
                    at.getLongitude(),
                    number(at.getElevationM())))
            .toList(),
        new NodeApi.ListedPlace(recorded.latitude(), recorded.longitude(), recorded.elevation()),
        station.hasHistory()
            ? PeerEditCodec.read(station.getHistory(), new StationKey(network, id))
            : recorded.isBlank() ? RecordHistory.NONE : RecordHistory.of(recorded.description()),
        Set.copyOf(ColumnCodec.read(station.getHeldList())));
  }

  public static ImpliedZones impliedZones(StationInfo station) {
    return new ImpliedZones(station.getFileZone(), station.getSiteZone());
  }

  /** The position from the station's records, which is absent if it is the listed one. */
  private static Description recorded(StationInfo station, Description listed) {
    if (!station.hasRecorded()) {
      return listed;
    }
    RecordedPosition own = station.getRecorded();
    return Description.of(
        number(own.getLatitude()), number(own.getLongitude()), number(own.getElevationM()));
  }

  /** A malformed number counts as unknown. */
  private static String number(String text) {
    return text.matches("-?[0-9]{1,9}(\\.[0-9]{1,18})?") ? text : "";
  }

  public static Map.Entry<Day, DayEntry> day(DayInfo day) {
    try {
      return Map.entry(
          new Day((int) LocalDate.parse(day.getDay()).toEpochDay()),
          new DayEntry(
              day.getVersion(),
              TreePVector.empty(),
              Math.max(0, day.getRows()),
              Collections.unmodifiableSortedSet(new TreeSet<>(day.getNetworksList()))));
    } catch (DateTimeException e) {
      throw new ApiException(
          ApiException.Reason.INVALID, "a day named '" + day.getDay() + "', not yyyy-MM-dd", e);
    }
  }
}
