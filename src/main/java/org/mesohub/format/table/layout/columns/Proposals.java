package org.mesohub.format.table.layout.columns;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Answers;
import org.mesohub.format.Question;
import org.mesohub.format.RowSink;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.layout.columns.Meaning.Certainty;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/** Decides which {@link Meaning}s of one table or message are read, and asks about the others. */
public final class Proposals {
  private final Answers answers;
  private final RowSink sink;
  private final String network;
  private final String station;
  private final List<String> headings;
  private final List<Question> open = new ArrayList<>();

  /** The columns whose questions came after {@link Answers#questionsMax} others. */
  private final Set<String> omitted = new HashSet<>();

  /** With a station that is not empty, only its own series keep their names. */
  public Proposals(
      Answers answers, RowSink sink, String network, String station, List<String> headings) {
    this.station = station;
    this.answers = answers;
    this.sink = sink;
    this.network = network;
    this.headings = headings;
  }

  /**
   * Whether a column is read as its meaning says. If not, it stays {@link Meaning#former}, and a
   * question is added unless the column is the sender's own.
   *
   * @param reference how a mapping names the column
   * @param period is left out of the answers, so that they also suit rows of another period
   */
  public boolean takes(String reference, Meaning meaning, RowPeriod period) {
    if (meaning.certainty() == Certainty.OWN) {
      return false;
    }
    if (meaning.certainty() != Certainty.CERTAIN) {
      if (admits(reference)) {
        add(question(reference, meaning, period, Notice.note("because " + meaning.reason())));
      }
      return false;
    }
    Column running = running(meaning);
    if (running != null) {
      if (!admits(reference)) {
        return false;
      }
      Notice reason = PutCode.NETWORK_HAS_OTHER_COLUMN.of(ColumnNames.argument(running));
      Question move = question(reference, meaning.withFormer(running), period, reason);
      // A form or a terminal would take a default, and split the series without a decision.
      add(answers.mode() == Answers.Mode.ACCEPT ? move : move.withProposal(""));
      return false;
    }
    if (!meaning.reason().isEmpty()) {
      sink.note(
          PutCode.UNIT_INFERRED.of(
              reference, new Argument.Unit(meaning.column().unit()), meaning.reason()));
    }
    return true;
  }

  /** As {@link #takes}, for a heading whose whole name gives its variable and unit. */
  public boolean takesName(String reference, Heading heading, Meaning meaning, RowPeriod period) {
    return !mayKeepName(heading, meaning) || takes(reference, meaning, period);
  }

  /**
   * Only the names of {@link HeadingVocabulary} have always given their variable. For any other, a
   * series may be running under the heading's own name, unless it has moved to the variable.
   */
  private boolean mayKeepName(Heading heading, Meaning meaning) {
    return HeadingVocabulary.column(heading).isEmpty()
        && running(meaning) != null
        && !isStored(meaning.column());
  }

  /**
   * The known column of a sender's field, or with a reported question the one in which its series
   * runs. A name of weewx gets another column from a plain table, from a line without usUnits, and
   * from releases before 0.5.0.
   */
  public Column orRunning(String reference, Column known, Column former) {
    boolean takes =
        takes(reference, Meaning.certain(known, BigDecimal.ONE, former), RowPeriod.INSTANT);
    report();
    return takes ? known : former;
  }

  /** As {@link #orRunning}, for a name whose series may run under that name itself. */
  public Column orOwnName(String reference, String name, Column known) {
    Column own = ColumnGuess.own(name);
    boolean keepsName =
        ColumnGuess.ofName(name).isKnown()
            && mayKeepName(Heading.of(name), Meaning.certain(known, BigDecimal.ONE, own));
    return keepsName ? orRunning(reference, known, own) : known;
  }

  /** The column in which the series is running, if that is not its meaning's; else null. */
  private @Nullable Column running(Meaning meaning) {
    Column former = meaning.former();
    // A variable of the dictionary remains one series in any unit.
    if (VariableDictionary.variable(former.variable()).isPresent()
        && meaning.column().withUnit(former.unit()).equals(former)) {
      return null;
    }
    if (isStored(former)) {
      return former;
    }
    // Under its own name, a column of words such as compass points is text.
    Column text = ColumnGuess.ofKind(former, ValueKind.TEXT);
    return Stream.of(text, text.withInterval(0))
        .distinct()
        .filter(column -> isStored(column) && !isStored(meaning.column()))
        .findFirst()
        .orElse(null);
  }

  /** Whether the series of the input already has values in a column. */
  public boolean isStored(Column column) {
    return answers.isStored(network, station, column);
  }

  /** Whether a station of the input's network has no values yet. */
  public boolean isNewStation(String id) {
    return !answers.isStored(network, id, Answers.ANY_COLUMN);
  }

  /** Asks about a column that is not stored at all. */
  public void addSkipped(String reference, Meaning meaning, RowPeriod period) {
    if (!admits(reference)) {
      return;
    }
    Question asked = question(reference, meaning, period, Notice.note("but is not stored"));
    List<Question.Choice> choices = new ArrayList<>(asked.choices());
    choices.add(new Question.Choice("ignore : " + reference, "leave it out"));
    add(Question.ofColumn(reference, asked.notice(), asked.proposal(), choices));
  }

  private static Question question(
      String reference, Meaning meaning, RowPeriod period, Notice reason) {
    String scale =
        meaning.factor().compareTo(BigDecimal.ONE) == 0
            ? ""
            : "\nscale " + reference + " : " + meaning.factor().toPlainString();
    List<Question.Choice> choices = new ArrayList<>();
    Stream.concat(
            meaning.lacksUnit() ? Stream.empty() : Stream.of(meaning.column()),
            meaning.alternatives().stream())
        .filter(column -> !column.equals(meaning.former()))
        .map(column -> ColumnNames.describe(period.removed(column)))
        .distinct()
        .forEach(label ->
            choices.add(
                new Question.Choice(
                    label + " = " + reference + scale,
                    PutCode.CHOICE.of(new Argument.Variable(label)))));
    Column kept = period.removed(meaning.former());

    var keep =
        new Question.Choice(
            Target.line(kept, reference), PutCode.CHOICE_TO_KEEP.of(ColumnNames.argument(kept)));
    choices.add(meaning.column().equals(meaning.former()) ? 0 : choices.size(), keep);
    boolean isProposed = !meaning.lacksUnit() && meaning.certainty() != Certainty.POSSIBLE;
    PutCode likelihood =
        isProposed && !meaning.isDoubted() ? PutCode.COLUMN_IS_PROBABLY : PutCode.COLUMN_MAY_BE;
    Notice asked =
        meaning.lacksUnit()
            ? PutCode.COLUMN_LACKS_UNIT.of(
                reference, new Argument.Variable(meaning.column().variable()), reason)
            : likelihood.of(reference, ColumnNames.argument(meaning.column()), reason);
    return Question.ofColumn(reference, asked, isProposed ? choices.get(0).value() : "", choices);
  }

  /** Adds a question that refuses the input only where the sender can be asked. */
  public void add(Question question) {
    if (question.column().isEmpty() || admits(question.column())) {
      open.add(question);
    }
  }

  /** Whether there is room for a question about a column. If not, it counts as omitted. */
  public boolean admits(String reference) {
    if (open.size() < questionsMax()) {
      return true;
    }
    omitted.add(reference);
    return false;
  }

  public int questionsMax() {
    return answers.questionsMax(headings.size());
  }

  /** How many columns have a question for which there was no room. */
  public int omitted() {
    return omitted.size();
  }

  /** Asks a question in place of any other about its column, whose choices it gains. */
  public void replace(Question question) {
    Map<String, Question.Choice> choices = new LinkedHashMap<>();
    question.choices().forEach(choice -> choices.put(choice.value(), choice));
    open.stream()
        .filter(one -> one.column().equals(question.column()))
        .flatMap(one -> one.choices().stream())
        .forEach(choice -> choices.put(choice.value(), choice));
    open.removeIf(one -> one.column().equals(question.column()));
    add(
        Question.ofColumn(
            question.column(),
            question.notice(),
            question.proposal(),
            List.copyOf(choices.values())));
  }

  /** Whether a question about a column has not been reported. */
  public boolean asksAbout(String reference) {
    return omitted.contains(reference)
        || open.stream().anyMatch(one -> one.column().equals(reference));
  }

  /** The questions that have not been reported. */
  public List<Question> questions() {
    return List.copyOf(open);
  }

  /** Sends the questions of an input that is not refused. */
  public void report() {
    open.forEach(question -> sink.proposed(headings, question));
    if (!omitted.isEmpty()) {
      sink.omittedQuestions(omitted.size());
    }
    open.clear();
    omitted.clear();
  }
}
