package org.mesohub.statistics.series;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.statistics.StatisticsRequest;
import org.mesohub.statistics.Subject;
import org.mesohub.statistics.precipitation.Reports;
import org.mesohub.statistics.time.Periods;

/** All kinds of reports that a total may be made of. */
final class AmountInput implements SeriesInput {
  final StatisticsRequest request;
  final Reports reports;
  private final Subject subject;

  AmountInput(StatisticsRequest request, Subject subject, List<Column> header) {
    this.request = request;
    this.subject = subject;
    this.reports = new Reports(header, subject::matches);
  }

  @Override
  public Subject subject() {
    return subject;
  }

  @Override
  public String name() {
    return subject.label();
  }

  @Override
  public List<String> identity() {
    return List.of(name());
  }

  @Override
  public void read(ObservationBatch batch) {
    reports.read(batch);
  }

  @Override
  public @Nullable Series open(int from, int to, Supplier<Periods> periods, SummaryStore store) {
    String stored = reports.unitOfFirst(from, to);
    return stored == null
        ? null
        : new AmountSeries(
            this, request.units().unit(subject.variable(), stored), periods.get(), store);
  }
}
