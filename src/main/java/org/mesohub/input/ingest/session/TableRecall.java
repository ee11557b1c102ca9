package org.mesohub.input.ingest.session;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.api.settings.AnswerLines;
import org.mesohub.api.settings.CuratedReading;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.Question;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecords;
import org.mesohub.format.table.mapping.Target;

/**
 * The records and remembered answers that bear on one table of a put.
 *
 * @param used the remembered lines for exactly these headings that apply
 * @param stated the put's own mappings
 * @param confirmed the contradictions that were answered; gains those that the put answers
 * @param others the network's other tables
 * @param reviewed the headings that need no look, in lower case
 */
record TableRecall(
    SensorRecords.TableKey key,
    List<String> stations,
    RecordChoice choice,
    Recall curated,
    String used,
    List<String> stated,
    Set<String> confirmed,
    List<RecordedTable> others,
    Set<String> reviewed,
    boolean wantsReview)
    implements Recall {
  @Override
  public List<SensorRecord> sensors() {
    return curated.sensors();
  }

  @Override
  public Map<String, String> settings() {
    return choice.settings;
  }

  @Override
  public Map<Integer, List<SensorRecord>> rivals() {
    return curated.rivals();
  }

  @Override
  public FieldChanges changes() {
    return curated.changes();
  }

  @Override
  public boolean isOverruled(String reference) {
    return stated.stream()
        .anyMatch(own -> !own.isBlank() && AnswerLines.settles(own, reference, key.headings()));
  }

  @Override
  public boolean isNew(String heading) {
    return !reviewed.contains(heading.toLowerCase(Locale.ROOT));
  }

  @Override
  public boolean reopens(Question contradiction) {
    // A contradiction is identified by the readings that it offers.
    String kind =
        contradiction.column()
            + ": "
            + contradiction.choices().stream().map(Question.Choice::value).sorted().toList();
    if (isOverruled(contradiction.column())) {
      confirmed.add(kind);
    }
    return !confirmed.contains(kind)
        && AnswerLines.settles(used, contradiction.column(), key.headings());
  }

  @Override
  public boolean hasTimeFormat() {
    return hasTimeFormat(used)
        || (choice.settings.containsKey("timeformat")
            && stated.stream().noneMatch(TableRecall::hasTimeFormat));
  }

  private static boolean hasTimeFormat(String lines) {
    return !lines.isEmpty()
        && AnswerLines.of(lines).stream().anyMatch(line -> line.key().equals("timeformat"));
  }

  @Override
  public List<String> related(String heading, String reference, boolean isOpen) {
    Stream<String> answered =
        others.stream()
            .filter(other -> other.answer().getLinesCount() > 0)
            .map(other ->
                AnswerLines.transferred(other.answer(), heading, reference, key.headings()))
            .filter(lines -> !lines.isEmpty());
    Stream<SensorRecord> recorded =
        !isOpen
            ? Stream.empty()
            : Stream.concat(
                choice.proposed.stream(),
                others.stream().filter(other -> other.lists(stations)).flatMap(this::settled));
    return Stream.concat(
            answered,
            recorded
                .filter(one ->
                    one.heading().equalsIgnoreCase(heading) && hasUnitCell(one) && !one.isName())
                .map(one -> Target.lines(one, reference)))
        .distinct()
        .toList();
  }

  /** What a person has said about the headings of another table of the station. */
  private Stream<SensorRecord> settled(RecordedTable other) {
    return new CuratedReading(
            key, other, other.sensors(stations), new FieldChanges(List.of(), other.current()))
        .sensors().stream()
            .filter(one ->
                one.basis().compareTo(SensorRecord.Basis.ASSUMED) >= 0
                    && one.untimed() != null
                    && !AnswerLines.isPositional(one.heading()));
  }

  private boolean hasUnitCell(SensorRecord sensor) {
    return sensor.unitCell().isEmpty()
        ? key.headings().stream().noneMatch(one -> one.startsWith(sensor.heading() + " ["))
        : key.headings().contains(sensor.heading() + " [" + sensor.unitCell() + "]");
  }
}
