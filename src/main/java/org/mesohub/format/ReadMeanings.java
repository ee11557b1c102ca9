package org.mesohub.format;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.Meanings;

/**
 * How the rows of one put were read.
 *
 * @param fields its headings, by which {@link SensorRecords.Version} selects the changes
 * @param version of the sensor records that read it
 * @param common the meanings of all rows, unless they differ
 * @param byRow makes a lookup for one thread; null unless the rows differ
 */
public record ReadMeanings(
    List<FieldMeaning> fields, long version, Meanings common, @Nullable Supplier<Lookup> byRow) {
  /** Of rows whose client has named their columns. */
  public static final ReadMeanings NONE = of(Meanings.NONE, 0);

  /** Finds the meanings of a row. */
  public interface Lookup {
    Meanings at(String station, long micros);
  }

  /** Of rows that were all read alike. */
  public static ReadMeanings of(Meanings common, long version) {
    return new ReadMeanings(common.fields(), version, common, null);
  }

  /** The same for a cluster with a member that cannot store meanings. */
  public ReadMeanings unstored() {
    return new ReadMeanings(fields, version, Meanings.NONE, null);
  }
}
