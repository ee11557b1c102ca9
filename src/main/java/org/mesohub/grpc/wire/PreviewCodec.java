package org.mesohub.grpc.wire;

import java.util.List;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.PutPreview;
import org.mesohub.api.Remembered;
import org.mesohub.format.InputTable;
import org.mesohub.format.Question;
import org.mesohub.format.StationRecord;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.notice.Audience;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.proto.v1.Preview;

/** Converts the preview of a put to its message. */
final class PreviewCodec {
  private PreviewCodec() {}

  static Preview of(PutPreview preview) {
    var out = Preview.newBuilder().setRefusal(preview.refusal()).addAllSheets(preview.sheets());
    if (preview.notice() != null) {
      out.setNotice(message(preview.notice()));
    }
    preview.questions().forEach(question -> question(question, out.addQuestionsBuilder()));
    preview.contradictions().forEach(one -> question(one, out.addContradictionsBuilder()));
    preview.tables().forEach(table -> table(table, out.addTablesBuilder()));
    preview.columns().forEach(column -> out.addColumns(ColumnCodec.identity(column)));
    for (PutPreview.Row row : preview.rows()) {
      out.addRowsBuilder()
          .setStation(name(row.station()))
          .setTime(Timestamps.format(row.timeMicros()))
          .addAllCells(row.cells());
    }
    for (StationRecord entry : preview.listed()) {
      out.addListedBuilder()
          .setStation(name(entry.key()))
          .setName(entry.description().get(Field.NAME))
          .setLatitude(entry.description().get(Field.LATITUDE))
          .setLongitude(entry.description().get(Field.LONGITUDE))
          .setElevation(entry.description().get(Field.ELEVATION));
    }
    for (StationRecord entry : preview.named()) {
      out.addNamedBuilder().setStation(name(entry.key())).setName(entry.name());
    }
    preview.stations().forEach(key -> out.addStations(name(key)));
    preview.continued().forEach(key -> out.addContinued(name(key)));
    for (Remembered one : preview.remembered()) {
      out.addRememberedBuilder()
          .setOption(one.option())
          .setHeading(one.heading())
          .setEarlier(one.earlier())
          .setInstead(one.instead())
          .setBasis(one.basis())
          .addAllChoices(choices(one.choices()));
    }
    if (!preview.tables().isEmpty()) {
      out.addAllVariables(VariableChoices.all());
    }
    return out.build();
  }

  private static String name(StationKey key) {
    return key.network() + "/" + key.station();
  }

  static void question(Question question, Preview.Question.Builder out) {
    out.setOption(question.option())
        .setReason(question.reason())
        .setNotice(message(question.notice()));
    out.setColumn(question.column()).setProposal(question.proposal());
    out.addAllHeadings(question.headings());
    out.addAllChoices(choices(question.choices()));
  }

  private static List<Preview.Choice> choices(List<Question.Choice> choices) {
    return choices.stream()
        .map(choice ->
            Preview.Choice.newBuilder()
                .setValue(choice.value())
                .setLabel(choice.label())
                .setNotice(message(choice.notice()))
                .build())
        .toList();
  }

  private static void table(InputTable table, Preview.Table.Builder out) {
    out.setDraft(table.draft()).addAllSettings(table.settings());
    for (InputTable.Source source : table.columns()) {
      Preview.Source.Builder column =
          out.addColumnsBuilder()
              .setHeading(source.heading())
              .setReference(source.reference())
              .addAllExamples(source.examples())
              .setRole(source.role())
              .setPart(source.part())
              .setOwn(ColumnCodec.identity(source.own().get()))
              .setDoubt(source.doubt());
      if (source.notice() != null) {
        column.setNotice(message(source.notice()));
      }
      Column target = source.target();
      if (target != null) {
        column.setTarget(ColumnCodec.identity(target));
      }
    }
  }

  private static org.mesohub.proto.v1.Notice message(Notice notice) {
    return NoticeCodec.write(notice, Audience.COMMAND);
  }
}
