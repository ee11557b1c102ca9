package org.mesohub.weather.overview;

import static org.mesohub.weather.statistics.StatisticsRequest.refuse;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.Horizon;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.observation.station.NamedStations;
import org.mesohub.observation.station.SearchWords;
import org.mesohub.storage.scan.BoundingBox;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.UnitChoice;

/**
 * A validated request for an overview. Invalid options throw {@link InvalidQueryException}.
 *
 * @param selection only its stations, networks and box count
 * @param states empty for all
 * @param variables those of the current values; empty for the usual ones
 * @param sort a column, with a minus sign for descending order; empty for the state
 * @param limit negative for none
 * @param waitMillis for outdated checks; negative for the default
 * @param federated whether the stations of peers are listed too
 * @param anonymous whether peers must withhold what anonymous readers may not see
 * @param disclosures what the reader gets of each network
 * @param among the only stations that the reader may know of; null for no such limit
 */
public record OverviewRequest(
    Selection selection,
    Set<State> states,
    String search,
    List<String> variables,
    UnitChoice units,
    String sort,
    long offset,
    long limit,
    long waitMillis,
    boolean federated,
    boolean anonymous,
    Disclosures disclosures,
    @Nullable Set<StationKey> among) {
  private static final int VARIABLES_MAX = 100;
  private static final int SEARCH_CHARS_MAX = 256;
  private static final long WAIT_MS_MAX = 600_000;

  /** By default, a request waits this long if it selects few enough stations. */
  private static final long WAIT_MS = 15_000;

  private static final int WAITED_STATIONS_MAX = 1_000;

  /** With more stations in the cluster, a check of every new row takes too long to wait for. */
  private static final int FEW_STATIONS_MAX = 100;

  public OverviewRequest {
    refuse(variables.size() > VARIABLES_MAX, "var: name at most " + VARIABLES_MAX + " variables");
    refuse(
        search.length() > SEARCH_CHARS_MAX,
        "search: use at most " + SEARCH_CHARS_MAX + " characters");
    refuse(offset < 0, "offset: use 0 or more");
    refuse(waitMillis > WAIT_MS_MAX, "wait: use at most " + WAIT_MS_MAX / 1_000 + " seconds");
    refuse(
        !selection.where().isEmpty() || !selection.range().equals(TimeRange.ALL),
        "selection: an overview shows the present; remove the times and conditions");
  }

  public static Set<State> parseStates(List<String> names) {
    var states = EnumSet.noneOf(State.class);
    for (String name : names) {
      states.add(
          Stream.of(State.values())
              .filter(state -> state.toString().equalsIgnoreCase(name.strip()))
              .findFirst()
              .orElseThrow(() ->
                  new InvalidQueryException(
                      "state: '"
                          + name
                          + "' is not one of ok, late, silent, suspect, maintenance and unavailable")));
    }
    return states;
  }

  /** An empty text chooses the stored units. */
  public static UnitChoice parseUnits(String text) {
    return UnitChoice.parse(text.isEmpty() ? "source" : text);
  }

  public OverviewRequest selecting(Selection other) {
    return with(other, anonymous, disclosures, among);
  }

  public OverviewRequest anonymously() {
    return with(selection, true, disclosures, among);
  }

  /** A copy that has only what is also disclosed by {@code other}. */
  public OverviewRequest disclosing(Disclosures other) {
    return with(selection, anonymous, disclosures.and(other), among);
  }

  public OverviewRequest among(Set<StationKey> stations) {
    return with(selection, anonymous, disclosures, stations);
  }

  /** Whether the reader may know of a station of its networks. */
  public boolean knows(StationKey station) {
    return among == null || among.contains(station);
  }

  /** A copy that lists the stations of peers too. */
  public OverviewRequest withPeers() {
    return new OverviewRequest(
        selection,
        states,
        search,
        variables,
        units,
        sort,
        offset,
        limit,
        waitMillis,
        true,
        anonymous,
        disclosures,
        among);
  }

  private OverviewRequest with(
      Selection rows, boolean open, Disclosures disclosed, @Nullable Set<StationKey> known) {
    return new OverviewRequest(
        rows,
        states,
        search,
        variables,
        units,
        sort,
        offset,
        limit,
        waitMillis,
        federated,
        open,
        disclosed,
        known);
  }

  /** The time to wait for the checks of some stations. */
  public long waitMillis(int stations) {
    return waitMillis >= 0 ? waitMillis : stations <= WAITED_STATIONS_MAX ? WAIT_MS : 0;
  }

  /** Whether it also waits for checks that lag by only a few appended rows. */
  public boolean waitsForEveryRow(int allStations) {
    return waitMillis >= 0 || allStations <= FEW_STATIONS_MAX;
  }

  /** The test of all filters but the state. A station is also found by its former ids. */
  public Predicate<Status> filter() {
    return filter(network -> network);
  }

  /** The same for a reader who knows the networks by other names. */
  public Predicate<Status> filter(UnaryOperator<String> shownAs) {
    var named = NamedStations.of(selection.stations());
    var words = new SearchWords(search);
    BoundingBox box = selection.bbox();
    return station ->
        named.includes(station.key(), station.listing().history())
            && (selection.networks().isEmpty()
                || selection.networks().contains(station.key().network()))
            && knows(station.key())
            && (box == null || box.contains(station.longitude(), station.latitude()))
            && (search.isBlank()
                || words.matches(
                    shownAs.apply(station.key().network()) + "/" + station.key().station(),
                    station.listing(),
                    station.listing().history()));
  }

  /** Rules of other times concern neither current values nor the recent history of the checks. */
  public static TimeRange ruledTimes(long nowMicros) {
    return new TimeRange(nowMicros - 125 * Day.MICROS, Horizon.at(nowMicros));
  }
}
