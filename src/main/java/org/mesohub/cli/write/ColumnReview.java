package org.mesohub.cli.write;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.GivenColumns;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.ConfirmationPrompt;
import org.mesohub.cli.terminal.TextTable;
import org.mesohub.format.ColumnText;
import org.mesohub.format.ControlCodes;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.observation.Column;
import org.mesohub.proto.v1.Preview;
import org.mesohub.proto.v1.Preview.Question;
import org.mesohub.proto.v1.PutResponse;

/** One look at all columns of a new table on the terminal, in which any of them can be changed. */
final class ColumnReview {
  private static final int EXAMPLE_CHARS_MAX = 26;

  /** The notices of questions that the look answers by keeping the column as it is. */
  private static final Set<String> WEAK = Set.of("column_may_be", "measurement_unknown");

  private static final String LACKS_UNIT = "column_lacks_unit";

  private final Console console;
  private final List<Preview.Source> columns;
  private final Map<String, Question> questions = new HashMap<>();

  /** By reference, the lines for the columns that do not stay as the node has read them. */
  private final Map<String, String> answers = new LinkedHashMap<>();

  private ColumnReview(Console console, Preview.Table table, List<Question> asked) {
    this.console = console;
    this.columns = table.getColumnsList();
    asked.stream()
        .filter(one -> !isOfKeys(one))
        .forEach(one -> questions.put(one.getColumn(), one));
    questions.forEach((reference, question) -> {
      if (WEAK.contains(question.getNotice().getCode())) {
        column(reference)
            .filter(one -> one.hasTarget() && !isOpen(one))
            .ifPresent(one -> answers.put(reference, Target.line(untimed(one), reference)));
      } else if (!question.getProposal().isEmpty()) {
        answers.put(reference, question.getProposal());
      }
    });
  }

  static boolean isOffer(Question question) {
    return question.getOption().equals(org.mesohub.format.Question.COLUMNS);
  }

  /** Null if the response does not describe the table. */
  static @Nullable ColumnReview of(Console console, Question offer, PutResponse response) {
    List<Question> asked =
        response.getQuestionsList().stream()
            .filter(one -> one.getHeadingsList().equals(offer.getHeadingsList()))
            .toList();
    return response.getPreview().getTablesList().stream()
        .filter(table ->
            table.getColumnsCount() > 0
                && table.getColumnsList().stream()
                    .allMatch(one -> offer.getHeadingsList().contains(one.getHeading())))
        .findFirst()
        .map(table -> new ColumnReview(console, table, asked))
        .orElse(null);
  }

  /** Whether a question is about the station, the time or the shape, rather than a variable. */
  boolean isOfKeys(Question question) {
    return column(question.getColumn()).filter(one -> one.getRole().isEmpty()).isEmpty()
        || !question.getOption().equals("mapping")
        || (!question.getProposal().isEmpty() && sensor(question.getProposal()).isEmpty());
  }

  private Optional<Preview.Source> column(String reference) {
    return columns.stream().filter(one -> one.getReference().equals(reference)).findFirst();
  }

  private static boolean isOpen(Preview.Source column) {
    return column.getTarget().getUnit().equals("?");
  }

  /** Whether the unit of a column is missing, or only proposed. */
  boolean lacksUnits() {
    return !withoutUnit().isEmpty();
  }

  private List<Preview.Source> withoutUnit() {
    return columns.stream()
        .filter(one -> {
          Question question = questions.get(one.getReference());
          return isOpen(one)
              || (question != null
                  && !WEAK.contains(question.getNotice().getCode())
                  && one.getOwn().getUnit().isEmpty()
                  && (question.getNotice().getCode().equals(LACKS_UNIT)
                      || question.getChoicesList().stream()
                          .flatMap(choice -> sensor(choice.getValue()).stream())
                          .map(SensorRecord::untimed)
                          .filter(Objects::nonNull)
                          .collect(
                              Collectors.groupingBy(
                                  Column::variable,
                                  Collectors.mapping(Column::unit, Collectors.toSet())))
                          .values()
                          .stream()
                          .anyMatch(units -> units.size() > 1)));
        })
        .toList();
  }

  /**
   * The line for the table's units, which is blank if they are left open; empty at the end of
   * input.
   */
  Optional<String> askUnits(String file) {
    console.message(file + ": these columns state no unit:");
    withoutUnit().forEach(one -> print(one.getHeading() + ": " + examples(one)));
    List<String> systems = List.of("metric m/s", "metric km/h", "english");
    print("1) °C, mm, hPa, m/s");
    print("2) °C, mm, hPa, km/h");
    print("3) °F, in, inHg, mph");
    while (true) {
      try {
        return ConfirmationPrompt.line(
                console, "  a number, or units such as degF,kt,in [choose for each column]: ")
            .map(typed ->
                typed.isEmpty()
                    ? ""
                    : GivenColumns.unitsLine(
                        typed.matches("[1-3]") ? systems.get(Integer.parseInt(typed) - 1) : typed));
      } catch (IllegalArgumentException e) {
        print(String.valueOf(e.getMessage()));
      }
    }
  }

  /** The lines of what the person has confirmed and changed; empty at the end of input. */
  Optional<String> look(String file) {
    console.message(file + ": the columns will be stored as follows, in this and later files:");
    show();
    while (true) {
      Optional<String> typed =
          ConfirmationPrompt.line(console, "  a column's number to change it, or Enter to go on: ");
      if (typed.isEmpty() || typed.get().isEmpty()) {
        return typed.map(enter -> String.join("\n", answers.values()));
      }
      try {
        if (!change(typed.get())) {
          return Optional.empty();
        }
        show();
      } catch (IllegalArgumentException e) {
        print(String.valueOf(e.getMessage()));
      }
    }
  }

  /** Takes NUMBER, NUMBER MEANING or HEADING=MEANING. Returns false at the end of input. */
  private boolean change(String typed) {
    String[] parts = typed.split(typed.matches("\\d{1,4}(\\s.*)?") ? "\\s+" : "\\s*=\\s*", 2);
    Preview.Source column =
        IntStream.range(0, columns.size())
            .filter(i ->
                parts[0].equals(Integer.toString(i + 1))
                    || parts[0].equalsIgnoreCase(columns.get(i).getHeading()))
            .mapToObj(columns::get)
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "'%s' is not the number of a column, 1 to %d"
                        .formatted(parts[0], columns.size())));
    if (!column.getRole().isEmpty()) {
      throw new IllegalArgumentException(
          "'%s' is the %s; choose another column for that with --mapping"
              .formatted(column.getHeading(), column.getRole()));
    }
    Question question =
        questions.getOrDefault(column.getReference(), Question.getDefaultInstance());
    Optional<String> meaning = parts.length == 2 ? Optional.of(parts[1]) : ask(column, question);
    meaning
        .filter(text -> !text.isEmpty())
        .ifPresent(text -> {
          int number = text.matches("\\d{1,3}") ? Integer.parseInt(text) : 0;
          answers.put(
              column.getReference(),
              number >= 1 && number <= question.getChoicesCount()
                  ? question.getChoices(number - 1).getValue()
                  : Target.lines(
                      GivenColumns.meaning(text, basis(column, question, text)),
                      column.getReference()));
        });
    return meaning.isPresent();
  }

  private Optional<String> ask(Preview.Source column, Question question) {
    for (int i = 0; i < question.getChoicesCount(); i++) {
      print((i + 1) + ") " + QuestionPrompt.label(console, question.getChoices(i)));
    }
    print("type " + (question.getChoicesCount() > 0 ? "a number, " : "") + ColumnText.EXPECTED);
    return ConfirmationPrompt.line(console, "  " + column.getHeading() + " [no change]: ");
  }

  /** What a typed meaning changes: a unit alone belongs to the variable that the column may be. */
  private SensorRecord basis(Preview.Source column, Question question, String typed) {
    SensorRecord present = present(column);
    Column now = present.untimed();
    return ColumnText.isUnit(typed)
            && (now == null || ColumnText.choice(now.variable()).isEmpty())
            && question.getChoicesCount() > 0
        ? sensor(question.getChoices(0).getValue()).orElse(present)
        : present;
  }

  private SensorRecord present(Preview.Source column) {
    String answer = answers.get(column.getReference());
    Column read = column.hasTarget() ? untimed(column) : null;
    return (answer == null ? Optional.<SensorRecord>empty() : sensor(answer))
        .orElse(
            SensorRecord.of(column.getHeading(), read, BigDecimal.ONE, SensorRecord.Basis.OPEN));
  }

  /** An answer leaves the interval to the table, unless the heading has it. */
  private Column untimed(Preview.Source column) {
    Column target = BatchCodec.columns(List.of(column.getTarget())).get(0);
    return ColumnText.choice(target.variable()).isEmpty() || target.intervalSeconds() >= 86_400
        ? target.withInterval(0)
        : target;
  }

  /** The reading that mapping lines give a column; empty for lines about keys. */
  static Optional<SensorRecord> sensor(String lines) {
    ColumnMapping mapping = ColumnMapping.parse(lines + "\ncolumns : detected");
    BigDecimal scale = mapping.scales().values().stream().findFirst().orElse(BigDecimal.ONE);
    return mapping.values().entrySet().stream()
        .findFirst()
        .map(one -> SensorRecord.of(one.getKey(), one.getValue(), scale, SensorRecord.Basis.OPEN))
        .or(() ->
            mapping.source().ignored().stream()
                .findFirst()
                .map(name -> SensorRecord.of(name, null, scale, SensorRecord.Basis.OPEN)));
  }

  private void show() {
    var table = new TextTable(false);
    for (int i = 0; i < columns.size(); i++) {
      Preview.Source column = columns.get(i);
      table.row(
          Integer.toString(i + 1),
          column.getHeading(),
          examples(column),
          column.getRole().isEmpty() ? meaning(column) : "the " + column.getRole());
    }
    table.render().lines().forEach(this::print);
  }

  private String meaning(Preview.Source column) {
    SensorRecord present = present(column);
    Column now = present.untimed();
    Question question = questions.get(column.getReference());
    Optional<Column> offered =
        question == null
                || question.getChoicesCount() == 0
                || (now != null && ColumnText.choice(now.variable()).isPresent())
            ? Optional.empty()
            : sensor(question.getChoices(0).getValue())
                .map(SensorRecord::untimed)
                .filter(one -> ColumnText.choice(one.variable()).isPresent());
    boolean isProposed =
        question != null
            && !question.getProposal().isEmpty()
            && question.getProposal().equals(answers.get(column.getReference()));
    return ColumnText.everyday(present)
        + offered
            .map(one -> " (it may be " + ColumnText.everyday(one.withUnit("")) + ")")
            .orElse(isProposed ? " (proposed)" : "");
  }

  private static String examples(Preview.Source column) {
    String text = String.join(" | ", column.getExamplesList());
    return text.length() > EXAMPLE_CHARS_MAX
        ? text.substring(0, EXAMPLE_CHARS_MAX - 1) + "…"
        : text;
  }

  private void print(String text) {
    console.err().println("  " + ControlCodes.inLine(text));
  }
}
