package org.mesohub.format.source.mesowest;

import java.util.List;
import java.util.stream.Stream;
import org.mesohub.observation.VariableDictionary;

/** The fields of the 2018 contract's CSV: station, time, network and the 13 MesoWest columns. */
public final class CsvLayout {
  /** Fields of a row that only gives a station's position. */
  public static final int STATION_ROW_FIELDS = 11;

  public static final List<String> NAMES =
      Stream.concat(
              Stream.of("STN", "TIMESTAMP", "MNET"),
              VariableDictionary.mesowest().stream().map(VariableDictionary::label))
          .toList();

  static final int STATION = 0;
  static final int TIME = 1;
  static final int NETWORK = 2;
  static final int FIRST_VALUE = 3;

  private CsvLayout() {}

  /** Whether a line's fields are the contract's heading, whatever it calls the time. */
  public static boolean isHeading(List<String> fields) {
    int size = NAMES.size();
    return (fields.size() == size || (fields.size() == size + 1 && fields.get(size).isEmpty()))
        && fields.get(STATION).equalsIgnoreCase(NAMES.get(STATION))
        && String.join(",", fields.subList(NETWORK, size))
            .equalsIgnoreCase(String.join(",", NAMES.subList(NETWORK, size)));
  }
}
