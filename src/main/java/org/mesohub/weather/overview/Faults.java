package org.mesohub.weather.overview;

import java.util.AbstractList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The phrases that say which current values of a station are unusable, with their sensors. */
public final class Faults extends AbstractList<String> {
  /**
   * One sensor among those that a phrase names.
   *
   * @param sensor its label, with its level and number
   * @param isFlagged whether a person has caused the fault, by a flag
   */
  public record OfSensor(
      String variable, String sensor, String cause, boolean isFlagged, String phrase) {}

  private final List<String> phrases;
  private final List<OfSensor> sensors;

  public Faults(List<String> phrases, List<OfSensor> sensors) {
    this.phrases = phrases;
    this.sensors = sensors;
  }

  /** Those in a cell of an overview; none if it has only phrases, as from a peer. */
  public static List<OfSensor> sensorsOf(@Nullable Object cell) {
    Object faults = cell instanceof OpenFindings open ? open.faults() : cell;
    return faults instanceof Faults known ? known.sensors : List.of();
  }

  /** Orders some sensors by cause, and gives those of a cause one phrase. */
  static List<OfSensor> phrased(List<OfSensor> sensors) {
    return sensors.stream()
        .map(one ->
            new OfSensor(
                one.variable, one.sensor, one.cause, one.isFlagged, phrase(one.cause, sensors)))
        .distinct()
        .sorted(Comparator.comparing(OfSensor::cause))
        .toList();
  }

  private static String phrase(String cause, List<OfSensor> sensors) {
    return sensors.stream()
        .filter(one -> one.cause.equals(cause))
        .map(OfSensor::sensor)
        .distinct()
        .collect(Collectors.joining(", ", cause + ": ", ""));
  }

  /** The faults that a station would have without some variables. */
  static List<String> without(List<String> variables, List<String> faults) {
    List<OfSensor> all = sensorsOf(faults);
    List<OfSensor> kept =
        phrased(all.stream().filter(one -> !variables.contains(one.variable)).toList());
    var phrases = new LinkedHashSet<String>();
    for (String phrase : faults) {
      if (all.stream().anyMatch(one -> one.phrase.equals(phrase))) {
        kept.forEach(one -> phrases.add(one.phrase));
      } else if (!phrase.equals(Today.DOUBTFUL_RAIN)
          || variables.stream().noneMatch(Today::isRain)) {
        phrases.add(phrase);
      }
    }
    return new Faults(List.copyOf(phrases), kept);
  }

  @Override
  public String get(int index) {
    return phrases.get(index);
  }

  @Override
  public int size() {
    return phrases.size();
  }
}
