package org.mesohub.format;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.format.read.ForwardingSink;

/** Refuses an input that raises questions, with all of them and the headings of their tables. */
final class AskingReader extends ForwardingSink implements FormatReader {
  private static final int QUESTIONS_MAX = 500;

  private final Set<Question> questions = new LinkedHashSet<>();
  private final FormatReader reader;
  private List<String> current = List.of();

  AskingReader(ReaderOptions options, RowSink sink) {
    super(sink);
    Answers watched =
        options
            .answers()
            .withLines(
                (network, headings) -> {
                  current = List.copyOf(headings);
                  return options.answers().lines(network, headings);
                });
    reader = FormatReaders.readOnce(options.withAnswers(watched), this);
  }

  @Override
  public void proposed(List<String> headings, Question question) {
    if (questions.size() < QUESTIONS_MAX) {
      questions.add(question.withHeadings(headings));
    }
  }

  @Override
  public void feed(byte[] buf, int off, int len) {
    read(() -> reader.feed(buf, off, len));
  }

  @Override
  public void finish() {
    read(reader::finish);
    if (!questions.isEmpty()) {
      throw FormatException.asking(
          questions.iterator().next().reason()
              + "; nothing was stored: answer the questions, or pass --accept",
          List.copyOf(questions),
          null);
    }
  }

  private void read(Runnable step) {
    try {
      step.run();
    } catch (FormatException e) {
      e.questions()
          .forEach(one -> proposed(one.headings().isEmpty() ? current : one.headings(), one));
      throw e.questions().isEmpty()
          ? e
          : FormatException.asking(
              String.valueOf(e.getMessage()), List.copyOf(questions), e.table());
    }
  }

  @Override
  public String format() {
    return reader.format();
  }

  @Override
  public void close() {
    reader.close();
  }
}
