package org.mesohub.weather.overview;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.observation.station.RecordHistory;

/**
 * Describes stations as if they had only what a reader gets of them. Each method returns its
 * argument if nothing of it is withheld. Not thread-safe.
 */
public final class Withholding {
  private final Disclosures disclosures;
  private final Map<String, Map<String, Boolean>> shownByNetwork = new HashMap<>();
  private final Current.Factory currents = new Current.Factory();

  public Withholding(Disclosures disclosures) {
    this.disclosures = disclosures;
  }

  /** The test of a network's variables. Its stations share few names, so it keeps its results. */
  private Predicate<String> shown(String network) {
    Disclosure disclosure = disclosures.of(network);
    Map<String, Boolean> known = shownByNetwork.computeIfAbsent(network, absent -> new HashMap<>());
    return variable -> known.computeIfAbsent(variable, disclosure::shows);
  }

  public Listing of(Listing whole) {
    String network = whole.key().network();
    List<String> variables = whole.variables().stream().filter(shown(network)).toList();
    RecordHistory history = disclosures.of(network).history(whole.history());
    return variables.size() == whole.variables().size() && history.equals(whole.history())
        ? whole
        : new Listing(
            whole.key(),
            whole.description(),
            whole.firstMicros(),
            whole.lastMicros(),
            whole.rows(),
            variables,
            whole.places(),
            history);
  }

  public Status of(Status whole) {
    if (disclosures.of(whole.key().network()).isWhole()) {
      return whole;
    }
    List<String> withheld = withheld(whole);
    Listing listing = of(whole.listing());
    if (withheld.isEmpty() && listing.equals(whole.listing())) {
      return whole;
    }
    List<Value> values =
        whole.current().values().stream()
            .filter(one -> !withheld.contains(one.column().variable()))
            .toList();
    return new Status(
        listing,
        whole.lastMicros(),
        whole.lastRowMicros(),
        whole.gapMicros(),
        currents.of(values),
        whole.today().without(withheld),
        whole.flags(),
        Faults.without(withheld, whole.faults()),
        whole.unreadable(),
        whole.changed(),
        whole.revised());
  }

  /** The variables of a station that the reader does not get. */
  public List<String> withheld(Status station) {
    return Stream.of(
            station.listing().variables().stream(),
            station.current().variables(),
            Faults.sensorsOf(station.faults()).stream().map(Faults.OfSensor::variable))
        .flatMap(some -> some)
        .filter(shown(station.key().network()).negate())
        .distinct()
        .toList();
  }
}
