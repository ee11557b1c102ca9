package org.mesohub.storage.scan;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;

/**
 * Defines the content of stored daily summaries. The engine keeps a file for each recipe and
 * period, and knows for which days it is valid. Thread-safe.
 */
public interface DaySummaries {
  /** A stored day is valid while the rows of so many days before and after it are unchanged. */
  int DAYS_BEFORE = 8;

  int DAYS_AFTER = 4;

  /** A variable and the options that its summary depends on, which the engine only compares. */
  record Recipe(List<String> words) {}

  /** Files of another revision are not read. */
  String revision();

  /** What is built without a request. */
  List<Recipe> defaults();

  /** Whether builds can start. Does not block. */
  boolean isReady(CatalogueState at);

  /** The rows of all stations and times that a recipe reads. */
  Query query(Recipe recipe);

  /** Starts a build from the rows of the {@link #query} in a period and its margins. */
  Recorder recorder(CatalogueState at, Recipe recipe, TimeRange period, List<Column> header);

  /** Summarizes rows, each station's in time order. May throw {@link InvalidQueryException}. */
  interface Recorder {
    void add(ObservationBatch rows);

    /** Heap in use. */
    long bytes();

    /** Once for each station, after all rows; empty if requests must read its rows. */
    Map<String, DayBlock> blocks(StationKey station);
  }

  /** A consumer of rows that can take summaries instead. Called between its batches. */
  interface Reader {
    /** Those that together replace the rows of a query; empty if it needs the rows. */
    List<Recipe> recipes(Query query);

    /** The times whose days it can take from blocks. */
    TimeRange replaceable();

    /** The rows from which it computes the days of some times. */
    TimeRange rowsFor(TimeRange days);

    /**
     * Offers the blocks of each recipe for the local days whose middle lies in some UTC days. The
     * station's earlier days are complete by then. If rows follow, they begin with the margin that
     * {@link #rowsFor} asks for, and may repeat earlier ones.
     *
     * @return false to get the rows
     */
    boolean skip(StationKey station, TimeRange days, List<Map<String, DayBlock>> blocks);

    /** Whether it declined the last blocks because they were made with other held values. */
    default boolean isOutdated() {
      return false;
    }
  }

  /** By station, the columns whose values hold. */
  default Map<StationKey, Set<Column>> held() {
    return Map.of();
  }

  /** Changes with the zones and the held columns that settings give to stations. */
  default String zones() {
    return "";
  }
}
