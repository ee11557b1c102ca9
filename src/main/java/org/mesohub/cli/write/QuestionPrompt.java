package org.mesohub.cli.write;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import org.mesohub.api.NoticeCodec;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.ConfirmationPrompt;
import org.mesohub.cli.terminal.NoticeText;
import org.mesohub.format.ColumnText;
import org.mesohub.format.ControlCodes;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.observation.TimeExpression;
import org.mesohub.proto.v1.Preview;
import org.mesohub.proto.v1.Preview.Question;

/** Asks one question about a file on the terminal, until the answer is valid. */
record QuestionPrompt(Console console, Question question) {
  /** The option's value, which is blank if the question is skipped; empty at the end of input. */
  Optional<String> ask(String file, Preview preview) {
    console.message(file + ": " + labelled(console, question.getReason(), question.getNotice()));
    for (Preview.Table table : preview.getTablesList()) {
      table.getColumnsList().stream()
          .filter(this::concerns)
          .forEach(
              one -> print(one.getHeading() + ": " + String.join(" | ", one.getExamplesList())));
    }
    String proposed = proposal();
    for (int i = 0; i < question.getChoicesCount(); i++) {
      print((i + 1) + ") " + label(console, question.getChoices(i)));
      if (question.getChoices(i).getValue().equals(proposal())) {
        proposed = String.valueOf(i + 1);
      }
    }
    String prompt =
        "  %s%s [%s]: "
            .formatted(
                question.getChoicesCount() > 0 ? "a number, or " : "",
                expected(),
                proposed.isEmpty() ? "skip" : proposed);
    while (true) {
      try {
        return ConfirmationPrompt.line(console, prompt).map(this::value);
      } catch (FormatException | IllegalArgumentException e) {
        print(String.valueOf(e.getMessage()));
      }
    }
  }

  /** A choice that names a variable in everyday words, and any other as a notice. */
  static String label(Console console, Preview.Choice choice) {
    return choice.getNotice().getCode().equals("choice")
        ? ColumnReview.sensor(choice.getValue()).map(ColumnText::everyday).orElse(choice.getLabel())
        : labelled(console, choice.getLabel(), choice.getNotice());
  }

  private static String labelled(
      Console console, String sentence, org.mesohub.proto.v1.Notice data) {
    return NoticeText.of(console, sentence, NoticeCodec.read(List.of(data)));
  }

  private boolean concerns(Preview.Source column) {
    return column.getExamplesCount() > 0
        && (column.getReference().equals(question.getColumn())
            || (column.getRole().equals("time")
                && question.getOption().matches("zone|time-format")));
  }

  /** A weak guess is no default for a person. */
  private String proposal() {
    return question.getNotice().getCode().equals("column_may_be") ? "" : question.getProposal();
  }

  private String expected() {
    return switch (question.getOption()) {
      case "mapping" ->
          question.getColumn().isEmpty()
              ? "a line of a mapping"
              : variable().isEmpty()
                  ? "variable[unit] or a line of a mapping"
                  : "a unit, or variable[unit]";
      case "station" -> "the station's id";
      case "zone" -> "a zone such as UTC, -07:00 or America/Denver";
      case "time-format" -> "a pattern such as dd.MM.yyyy HH:mm";
      case "table-interval" -> "a duration such as 10m";
      default -> "the " + question.getOption();
    };
  }

  /** The target of the first choice, such as {@code wind_speed[m/s]@2}; empty if it has none. */
  private String variable() {
    String target =
        question.getChoicesCount() == 0 ? "" : question.getChoices(0).getValue().split(" = ", 2)[0];
    return question.getColumn().isEmpty() || !target.matches("\\S+\\[.*") ? "" : target;
  }

  private String value(String typed) {
    if (typed.isEmpty()) {
      // Without a line, a column that lacks its unit would refuse the table.
      return question.getNotice().getCode().equals("column_lacks_unit")
          ? question.getChoices(question.getChoicesCount() - 1).getValue()
          : proposal();
    }
    int number = typed.matches("\\d{1,3}") ? Integer.parseInt(typed) : 0;
    if (number >= 1 && number <= question.getChoicesCount()) {
      return question.getChoices(number - 1).getValue();
    }
    boolean isLine = typed.matches(".+[=:].+");
    boolean isValid =
        switch (question.getOption()) {
          case "mapping" -> isLine || isTarget(typed) || (number == 0 && !variable().isEmpty());
          case "zone" -> TimeExpression.zone(typed).isPresent();
          case "table-interval" ->
              TimeExpression.seconds(typed).orElse(0) > 0
                  && TimeExpression.seconds(typed).orElse(0) <= Integer.MAX_VALUE;
          case "time-format" -> number == 0;
          default -> true;
        };
    if (!isValid) {
      throw new IllegalArgumentException("'" + typed + "' is not " + expected());
    }
    return question.getOption().equals("mapping") ? checked(isLine ? typed : line(typed)) : typed;
  }

  private boolean isTarget(String typed) {
    return !question.getColumn().isEmpty() && typed.matches("\\w+\\[.*");
  }

  /** The mapping line for a target, or for a unit of the proposed variable. */
  private String line(String typed) {
    String target =
        isTarget(typed)
            ? typed
            : variable().replaceFirst("\\[.*]", Matcher.quoteReplacement("[" + typed + "]"));
    return target + " = " + question.getColumn();
  }

  private static String checked(String line) {
    String mapping = "columns : detected\n" + line;
    List<String> doubts =
        ColumnMapping.parse(mapping).named().stream().flatMap(MappingWarnings::of).toList();
    if (!doubts.isEmpty()) {
      String doubt = doubts.get(0).replaceFirst(", (so|which) [^;]*", "");
      throw new IllegalArgumentException(
          doubt.contains("dictionary has no") && !doubt.contains("nearest name")
              ? doubt
                  + "; common variables: air_temperature, relative_humidity, wind_speed, lwe_thickness_of_precipitation_amount (rain per row), precipitation_since_local_midnight"
              : doubt);
    }
    return line;
  }

  private void print(String text) {
    console.err().println("  " + ControlCodes.inLine(text));
  }
}
