package org.mesohub.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.observation.Timestamps;

/** A text and the options of its put, which happens in 2026. */
public record TextInput(String text, SourceHints hints, Answers answers) {
  public static final SourceHints HINTS =
      SourceHints.NONE.withArrival(Timestamps.parse("2026-06-01"));

  public TextInput(String text, SourceHints hints) {
    this(text, hints, Answers.NONE);
  }

  public static TextInput of(String... lines) {
    return new TextInput(String.join("\n", lines) + "\n", HINTS);
  }

  public TextInput zone(String zone) {
    return new TextInput(text, hints.withZone(ZoneId.of(zone)), answers);
  }

  public TextInput mapping(String... lines) {
    return new TextInput(text, hints.withMapping(String.join("\n", lines)), answers);
  }

  public TextInput station(String id) {
    return new TextInput(text, hints.withSettings(hints.settings().withStation(id)), answers);
  }

  public TextInput timeFormat(String pattern) {
    return new TextInput(
        text, hints.withSettings(hints.settings().withTimeFormat(pattern)), answers);
  }

  public TextInput decimal(String mark) {
    return new TextInput(text, hints.withSettings(hints.settings().withDecimal(mark)), answers);
  }

  public TextInput interval(int seconds) {
    return new TextInput(text, hints.withSettings(hints.settings().withInterval(seconds)), answers);
  }

  public TextInput accept() {
    return new TextInput(text, hints, answers.withMode(Answers.Mode.ACCEPT));
  }

  public TextInput ask() {
    return new TextInput(text, hints, answers.withMode(Answers.Mode.ASK));
  }

  /** With answers that are remembered for any headings. */
  public TextInput answered(String... lines) {
    return new TextInput(
        text,
        hints,
        answers.withLines(ColumnOrigin.ANSWER, (network, headings) -> String.join("\n", lines)));
  }

  /** For a network that has columns of these variables. */
  public TextInput stored(String... variables) {
    return new TextInput(
        text,
        hints,
        answers.withStored((network, column) -> List.of(variables).contains(column.variable())));
  }

  /** The questions of the refusal, or else those that were reported. */
  public List<Question> questions() {
    try {
      return List.copyOf(read().questions);
    } catch (FormatException e) {
      if (e.questions().isEmpty()) {
        throw e;
      }
      return e.questions();
    }
  }

  /** Also checks that the mapping which detection prints reads the same rows. */
  public Collected read() {
    Collected detected = readOnce();
    if (!detected.mapping().isEmpty()) {
      Collected mapped = new TextInput(text, hints.withMapping(detected.mapping())).readOnce();
      assertThat(mapped.rows()).as(detected.mapping()).isEqualTo(detected.rows());
    }
    return detected;
  }

  private Collected readOnce() {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return Collected.of(
        ReaderOptions.DEFAULTS.withHints(hints).withAnswers(answers),
        reader -> reader.feed(bytes, 0, bytes.length));
  }

  /** The rows of a text that has no rejects, without the default network. */
  public List<String> rows() {
    Collected all = read();
    if (!all.rejects.isEmpty() || !all.rejectedCells.isEmpty()) {
      throw new AssertionError(all.reasons() + " " + all.cellReasons());
    }
    return all.rows().stream().map(row -> row.replaceFirst("^default/", "")).toList();
  }

  /** The message with which the text is refused. */
  public String refusal() {
    FormatException refusal = catchThrowableOfType(FormatException.class, this::read);
    if (refusal == null) {
      throw new AssertionError("the text was read: " + read().rows());
    }
    return refusal.getMessage();
  }
}
