package org.mesohub.query.question;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.BatchConsumer;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.derived.HeldStream;
import org.mesohub.storage.scan.derived.HeldValues;

/** Gives the reports of held values to a consumer that takes stored days in place of rows. */
final class HeldFeed implements BatchConsumer<Optional<Boolean>>, DaySummaries.Reader {
  private final HeldValues values;
  private final HeldStream reports;
  private final DaySummaries.Reader reader;

  HeldFeed(HeldValues values, HeldStream reports, DaySummaries.Reader reader) {
    this.values = values;
    this.reports = reports;
    this.reader = reader;
  }

  @Override
  public Optional<Boolean> apply(AnswerBatch batch) {
    reports.add(batch);
    return Optional.empty();
  }

  @Override
  public boolean isEmpty(Optional<Boolean> result) {
    return true;
  }

  @Override
  public DaySummaries.Reader summaries() {
    return this;
  }

  @Override
  public List<DaySummaries.Recipe> recipes(Query query) {
    return reader.recipes(query);
  }

  @Override
  public TimeRange replaceable() {
    return reader.replaceable();
  }

  @Override
  public TimeRange rowsFor(TimeRange days) {
    return reader.rowsFor(days);
  }

  @Override
  public boolean skip(StationKey station, TimeRange days, List<Map<String, DayBlock>> blocks) {
    return !values.has(station) && reader.skip(station, days, blocks);
  }
}
