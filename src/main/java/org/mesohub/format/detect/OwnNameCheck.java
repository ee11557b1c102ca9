package org.mesohub.format.detect;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.Internal;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.PutCode;

/** Warns of a file's own column whose name and unit suggest a variable that its rows lack. */
@Internal
public final class OwnNameCheck extends ForwardingSink {
  private final Set<Column> seen = new HashSet<>();

  public OwnNameCheck(RowSink sink) {
    super(sink);
  }

  @Override
  public void batch(ObservationBatch batch) {
    List<Column> columns = batch.columns().stream().map(ColumnVector::column).toList();
    for (Column own : columns) {
      // A monthly tmax keeps its name on purpose.
      if (VariableDictionary.variable(own.variable()).isEmpty()
          && !own.unit().isEmpty()
          && own.intervalSeconds() <= 86_400
          && seen.add(own)) {
        HeadingVocabulary.column(Heading.of(own.variable(), own.unit()))
            .filter(known ->
                known.unit().equals(UnitNames.code(own.unit(), known.unit()).orElse(own.unit())))
            .filter(
                known -> columns.stream().noneMatch(one -> one.variable().equals(known.variable())))
            .ifPresent(known -> warn(own, known));
      }
    }
    super.batch(batch);
  }

  private void warn(Column own, Column known) {
    int interval = own.intervalSeconds() == 0 ? known.intervalSeconds() : own.intervalSeconds();
    Column meant = own.withVariable(known.variable()).withUnit(known.unit()).withInterval(interval);
    warn(PutCode.OWN_NAME_KEPT.of(ColumnNames.describe(own), ColumnNames.argument(meant)));
  }
}
