package org.mesohub.format.table.layout.plain;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ColumnText;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.NumberField;
import org.mesohub.format.table.TableEvidence;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.layout.columns.ColumnMeanings;
import org.mesohub.format.table.layout.columns.ColumnUses;
import org.mesohub.format.table.layout.columns.StatedUnit;
import org.mesohub.format.table.layout.columns.UnknownColumns;
import org.mesohub.format.table.layout.mapped.EqualHeadings;
import org.mesohub.format.table.layout.mapped.FoundTable;
import org.mesohub.format.table.layout.mapped.MappedPlanner;
import org.mesohub.format.table.layout.mapped.MappingOverrides;
import org.mesohub.format.table.layout.mapped.ReadSensors;
import org.mesohub.format.table.layout.mapped.References;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/**
 * What detection has decided about a table. Without open questions it becomes a complete mapping,
 * which is executed. Otherwise it is offered as corrections, with a proposal or a ? for each
 * question.
 */
public final class MappingDraft {
  private static final int REASONS_SHOWN = 3;

  private static final Question REVIEW =
      new Question(Question.COLUMNS, "the table has new headings", List.of());

  /** Headings of a Netatmo base station. */
  private static final List<String> INDOOR_MODULE = List.of("CO2", "Noise");

  /** The same decisions as data. */
  public final ColumnUses uses;

  public final MappingOverrides corrections;
  final FoundTable found;

  /** Whether even known variables are stored under their own names. */
  public boolean keepsOwnNames;

  /** By position, the interval that the table gives a column; -1 stands for a name. */
  public IntUnaryOperator tableSeconds = index -> 0;

  private final List<Supplier<String>> offered = new ArrayList<>();
  private final Set<String> complete = new LinkedHashSet<>();
  private final Set<String> options = new LinkedHashSet<>();
  private final List<Target> targets = new ArrayList<>();
  private final Set<String> reasons = new LinkedHashSet<>();
  private final Set<Question> asked = new LinkedHashSet<>();

  /** The reasons that only a mapping answers. */
  private final Set<String> unclear = new LinkedHashSet<>();

  /** How many of those got no question, as the table has too many. */
  private int omitted;

  public MappingDraft(FoundTable found, ColumnMapping given) {
    this.found = found;
    this.uses = new ColumnUses(found.table);
    this.corrections = new MappingOverrides(found.table, given, "", found.station);
    found.corrections = corrections;
  }

  /** Begins the mapping of a table with headings. */
  public void layout(String name) {
    resolved("layout : " + name);
    setting(ColumnTable.DETECTED);
    List<String> ignored = corrections.mapping.source().ignored();
    if (!ignored.isEmpty()) {
      known("ignore : " + String.join(" | ", ignored));
    }
    corrections.settings().forEach(this::known);
  }

  /** How a mapping names a column. */
  public String reference(int index) {
    return uses.reference(index);
  }

  /** The columns of a role, such as {@code time}. */
  public void role(String role, int... indexes) {
    uses.role(role, indexes);
    known(
        role
            + " = "
            + IntStream.of(indexes).mapToObj(this::reference).collect(Collectors.joining(" + ")));
  }

  /** A line that all corrections of this table need. */
  void setting(String line) {
    uses.setting(line);
    offer(line);
  }

  /** A line of both the complete and the offered mapping. */
  public void known(String line) {
    if (complete.add(line)) {
      offer(line);
    }
  }

  /** A line of the complete mapping only. */
  public void resolved(String line) {
    complete.add(line);
  }

  /** A line of the offered mapping only. */
  void offer(String line) {
    offered.add(() -> line);
  }

  /** Most tables are not refused, so the line is written on demand. */
  public void offer(Column column, String reference) {
    offered.add(() -> Target.line(column, reference));
  }

  /** A line that repeats an option, so that a saved mapping needs none. */
  public void option(String line) {
    if (!complete.contains(line) && options.add(line)) {
      offer(line);
    }
  }

  public void store(Target target) {
    targets.add(target);
  }

  public void scale(String reference, BigDecimal factor) {
    if (factor.compareTo(BigDecimal.ONE) != 0) {
      known("scale " + reference + " : " + factor.toPlainString());
    }
  }

  /** A question that only the mapping can answer. */
  void open(String question, String hint, String line) {
    question(question);
    undecided(hint, line);
  }

  /** A reason why the table needs a mapping. */
  void question(String question) {
    if (asked.size() < corrections.proposals.questionsMax()) {
      ask(Question.of(ReadOption.MAPPING, question));
    } else {
      omitted++;
    }
    refuse(question);
  }

  /** A question that mapping lines answer, and that refuses the table. */
  void require(Question question) {
    propose(question);
    refuse(question.reason());
  }

  /** As {@link #require}, for a column whose line in the offered mapping the user must write. */
  private void leaveOpen(Question question) {
    offered.removeIf(line -> line.get().endsWith(" = " + question.column()));
    offer("?[?] = " + question.column());
    require(question);
  }

  /** A question that mapping lines answer, and without which the table can be read. */
  void propose(Question question) {
    corrections.proposals.add(question);
  }

  /** Refuses the table for a reason that its questions cover. */
  void refuse(String reason) {
    unclear.add(reason);
  }

  /** Adds a question for a form; the message has its own text for it. */
  public void ask(Question question) {
    asked.add(question);
  }

  /** A question that an option answers too; its text names the option. */
  public void openToOption(String question, String hint, String line) {
    reasons.add(question);
    undecided(hint, line);
  }

  /** A line that is left to the user if the mapping is offered for another reason. */
  void undecided(String hint, String line) {
    offer("# " + hint);
    offer(line);
  }

  public boolean hasQuestions() {
    return !reasons.isEmpty() || !unclear.isEmpty();
  }

  /** If the table is refused anyway, also asks about the readings that its sample contradicts. */
  public void checkSample(@Nullable KeyField station, @Nullable TimeField time) {
    if (!hasQuestions() || found.export.isCertain()) {
      return;
    }
    var evidence = new TableEvidence(found.table);
    for (Target target : targets) {
      String reference = target.reference();
      int index = References.find(found.table, reference);
      if (index >= 0
          && corrections.target(index) == null
          && complete.stream().noneMatch(line -> line.startsWith("scale " + reference + " :"))
          && !corrections.proposals.asksAbout(reference)) {
        evidence.watch(
            NumberField.of(found.table, index, target.column()),
            reference,
            false,
            () -> StatedUnit.of(found.table, index).confirms(target.column()));
      }
    }
    for (Question question : evidence.sampleQuestions(station, time)) {
      propose(question);
      uses.of(References.find(found.table, question.column())).doubt = question.notice();
      if (question.proposal().isEmpty()) {
        offered.removeIf(line -> line.get().endsWith(" = " + question.column()));
        undecided(question.reason().replaceAll("\\R", " ") + ".", "?[?] = " + question.column());
      }
    }
  }

  FormatException refusal() {
    corrections.proposals.questions().forEach(this::offerAnswer);
    int unlisted = omitted + corrections.proposals.omitted();
    if (unlisted > 0) {
      offered.add(0, () -> "# " + Question.omitted(unlisted));
    }
    String text = offered.stream().map(Supplier::get).collect(Collectors.joining("\n"));
    return FormatException.asking(
        summary(text) + "\n\n" + text, List.copyOf(asked), uses.build(text));
  }

  /** Puts a question's proposal in the place of the lines that it would replace. */
  private void offerAnswer(Question question) {
    ask(question);
    if (question.proposal().isEmpty() || !question.option().equals("mapping")) {
      offer("# Open: " + question.reason().replaceAll("\\R", " ") + ".");
      return;
    }
    String assignment = " = " + question.column();
    if (question.proposal().contains(assignment)) {
      offered.removeIf(line -> line.get().endsWith(assignment));
    }
    offered.removeIf(line -> question.proposal().lines().anyMatch(line.get()::equals));
    undecided("Proposed: " + question.reason().replaceAll("\\R", " ") + ".", question.proposal());
  }

  /** The next step, and the first reasons for it. */
  private String summary(String text) {
    if (unclear.isEmpty()) {
      return String.join("; ", reasons)
          + "; nothing was stored. Or save these lines as a file, replace each ?, and pass it as --mapping:";
    }
    boolean isProposed =
        asked.stream().anyMatch(one -> !one.proposal().isEmpty())
            && asked.stream()
                .noneMatch(one ->
                    one.proposal().isEmpty() && one.column().isEmpty() && !one.equals(REVIEW))
            && text.lines().noneMatch(line -> !line.startsWith("#") && line.contains("[?]"));
    String step =
        isProposed
            ? "confirm the proposals below with --accept, or correct the lines and pass them as --mapping"
            : "save the lines below as a file, replace each ?, and pass it as --mapping"
                + (text.contains("[?] = ")
                    ? ", or pass --units or --column"
                    : asked.stream().anyMatch(one -> !one.column().isEmpty())
                        ? ", or pass --column"
                        : "");
    String more =
        unclear.size() > REASONS_SHOWN ? "; and " + (unclear.size() - REASONS_SHOWN) + " more" : "";
    return Stream.concat(reasons.stream(), unclear.stream().limit(REASONS_SHOWN))
        .collect(Collectors.joining("; ", step + "; nothing was stored: ", more));
  }

  /** Has the complete mapping planned, or throws the {@link #refusal}. */
  public TableSection execute() {
    proposeRelated();
    checkRecords();
    if (!found.export.isCertain()) {
      new EqualHeadings(found.table, uses, corrections)
          .questions(index -> true)
          .forEach(this::leaveOpen);
    }
    // Without headings or its filter, nothing would tell a later file's kinds of row apart.
    boolean isRecorded =
        !found.export.isCertain()
            && !keepsOwnNames
            && (found.table.hasHeading() || corrections.mapping.filters().isEmpty());
    if (isRecorded
        && found.table.context().recall().wantsReview()
        && Stream.concat(
                uses.namedTargets().keySet().stream(),
                IntStream.range(0, found.table.width())
                    .filter(i -> uses.target(i) != null)
                    .mapToObj(this::reference))
            .anyMatch(found.table.context().recall()::isNew)) {
      ask(REVIEW);
    }
    if (!found.export.hasKeys() && !keepsOwnNames) {
      askAboutUnknown();
    }
    if (hasQuestions()) {
      throw refusal();
    }
    ColumnMapping planned = ColumnMapping.parse(String.join("\n", complete), targets);
    TableSection section = MappedPlanner.open(planned, found);
    if (isRecorded) {
      ReadSensors.report(found, corrections, uses, planned, tableSeconds);
    }
    if (asked.contains(REVIEW)) {
      corrections.proposals.add(REVIEW);
    }
    corrections.mapping.warnings().forEach(found.table::warn);
    if (found.table.names().containsAll(INDOOR_MODULE)
        && targets.stream().anyMatch(one -> one.column().variable().equals("relative_humidity"))) {
      found.table.warn(
          PutCode.INDOOR_MODULE.of(
              new Argument.Variable("relative_humidity"),
              new Argument.Variable("air_temperature")));
    }
    found.table.context().sink().table(() -> uses.build(printed()));
    corrections.proposals.report();
    return section;
  }

  /** What a heading means elsewhere replaces the proposal of detection. */
  private void proposeRelated() {
    Recall recall = found.table.context().recall();
    for (int i = 0; i < found.table.width() && !found.export.isCertain(); i++) {
      String reference = reference(i);
      Column read = uses.target(i);
      boolean isOpen =
          corrections.proposals.asksAbout(reference)
              || (read != null && VariableDictionary.variable(read.variable()).isEmpty());
      List<String> related = recall.related(found.table.name(i), reference, isOpen);
      if (related.isEmpty()
          || corrections.target(i) != null
          || corrections.hasScale(i)
          || corrections.isIgnored(i)) {
        continue;
      }
      String scale =
          complete.stream()
              .filter(line -> line.startsWith("scale " + reference + " :"))
              .map(line -> "\n" + line)
              .collect(Collectors.joining());
      Optional<Column> stored =
          targets.stream()
              .filter(one -> one.reference().equals(reference))
              .map(Target::column)
              .findFirst();
      String kept =
          stored
              .map(column -> Target.line(column, reference) + scale)
              .orElse("ignore : " + reference);
      if (!related.equals(List.of(kept))) {
        List<Question.Choice> choices = new ArrayList<>();
        related.forEach(
            lines -> choices.add(new Question.Choice(lines, lines.replace("\n", "; "))));
        if (stored
            .filter(column -> column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT))
            .isEmpty()) {
          choices.add(new Question.Choice(kept, "keep it as it was read"));
        }
        String reason =
            "'%s' has a remembered answer in another table".formatted(found.table.name(i));
        String proposal =
            related.size() == 1 && !changesStatedUnit(related.get(0), i) ? related.get(0) : "";
        corrections.proposals.replace(Question.ofColumn(reference, reason, proposal, choices));
      }
    }
  }

  /**
   * Asks, without a default, about a recorded unit that nobody has stated and the values rule out.
   */
  private void checkRecords() {
    found
        .table
        .context()
        .columns
        .records()
        .forEach((reference, sensor) -> {
          Column column = sensor.untimed();
          if (column == null
              || sensor.isName()
              || sensor.isScaled()
              || sensor.basis().compareTo(SensorRecord.Basis.ANSWERED) >= 0) {
            return;
          }
          int index = References.find(found.table, reference);
          List<Column> others =
              !found.table.heading(index).unit().isEmpty()
                      || StatedUnit.of(found.table, index).confirms(column)
                  ? List.of()
                  : ColumnMeanings.inOtherUnits(found.table.values(index), column);
          if (!others.isEmpty()) {
            List<Question.Choice> choices = new ArrayList<>();
            others.forEach(other ->
                choices.add(
                    new Question.Choice(
                        Target.line(other, reference),
                        PutCode.CHOICE.of(ColumnNames.argument(other)))));
            choices.add(
                new Question.Choice(
                    Target.lines(sensor, reference),
                    PutCode.CHOICE_TO_KEEP.of(ColumnNames.argument(column))));
            offered.removeIf(line -> line.get().endsWith(" = " + reference));
            offer(column.withUnit(HeadingVocabulary.UNKNOWN_UNIT), reference);
            require(
                Question.ofColumn(
                    reference,
                    PutCode.RECORD_UNFIT.of(
                        PutCode.READING_DOUBTED.of(
                            found.table.name(index),
                            ColumnNames.argument(column),
                            Notice.note("its values fit only another unit"))),
                    "",
                    choices));
          }
        });
  }

  private boolean changesStatedUnit(String lines, int index) {
    return ColumnTable.parse(lines).values().values().stream()
        .anyMatch(StatedUnit.of(found.table, index)::contradicts);
  }

  private void askAboutUnknown() {
    Map<Integer, Column> stored = new TreeMap<>();
    if (targets.stream()
        .noneMatch(one ->
            UnknownColumns.isMeasurement(one.column())
                && one.column().variable().contains("temperature"))) {
      targets.forEach(
          one -> stored.put(References.find(found.table, one.reference()), one.column()));
      stored.remove(-1); // the names of a long table
    }
    if (targets.stream().map(Target::column).noneMatch(UnknownColumns::isMeasurement)) {
      if (corrections.hasTargets()) {
        return;
      }
      UnknownColumns.ask(found.table, stored, uses, corrections.proposals);
      if (!hasQuestions() && !stored.isEmpty()) {
        UnknownColumns.warn(found.table, corrections.proposals);
      }
    } else if (!hasQuestions() && found.table.rows().size() > 1) { // a message often has one sensor
      stored
          .entrySet()
          .removeIf(one ->
              ColumnText.choice(one.getValue().variable()).isPresent()
                  || found.table.name(one.getKey()).contains("[")
                  || corrections.target(one.getKey()) != null
                  || !found.table.context().recall().isNew(reference(one.getKey()))
                  || corrections.proposals.asksAbout(reference(one.getKey())));
      UnknownColumns.warnOfNumbers(found.table, stored);
    }
  }

  private String printed() {
    List<String> lines = new ArrayList<>(complete);
    lines.addAll(options);
    String station = "";
    for (Target target : targets) {
      if (!target.station().equals(station)) {
        station = target.station();
        lines.add("columnsOf : " + station);
      }
      lines.add(target.line());
    }
    return String.join("\n", lines) + "\n";
  }
}
