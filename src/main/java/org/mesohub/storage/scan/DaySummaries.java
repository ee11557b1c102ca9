package org.mesohub.storage.scan;

import java.util.List;
import java.util.Map;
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
  /** A block stands in for the rows of a day if those of so many days around it are unchanged. */
  int MARGIN_DAYS = 6;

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

  /** Starts a build from the rows of the {@link #query} in a range. */
  Recorder recorder(CatalogueState at, Recipe recipe, TimeRange range, List<Column> header);

  /** Summarizes rows, each station's in time order. May throw {@link InvalidQueryException}. */
  interface Recorder {
    void add(ObservationBatch rows);

    /** Heap in use. */
    long bytes();

    /** Once for each station, after all rows; empty if requests must read its rows. */
    Map<String, DayBlock> blocks(StationKey station);
  }

  /**
   * The rows of a station that blocks replace.
   *
   * @param days whole UTC days
   * @param gaugeRules the cell of {@link GaugeRules#COLUMN} that each of them would have
   */
  record Skipped(StationKey station, TimeRange days, String gaugeRules) {}

  /** A consumer of rows that can take summaries instead. Called between its batches. */
  interface Reader {
    /** Those that together replace the rows of a query; empty if it needs the rows. */
    List<Recipe> recipes(Query query);

    /** The times whose rows may be replaced. */
    TimeRange replaceable();

    /**
     * Offers the blocks of each recipe in place of some rows.
     *
     * @return false to get the rows
     */
    boolean skip(Skipped rows, List<Map<String, DayBlock>> blocks);
  }

  /** Changes with the zones that settings give to stations. */
  default String zones() {
    return "";
  }
}
