package org.mesohub.format;

import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.mesohub.format.read.ForwardingSink;

/**
 * Refuses an input that raises questions, with the first of them and the headings of their tables.
 */
final class AskingReader extends ForwardingSink implements FormatReader {

  private final Set<Question> questions = new LinkedHashSet<>();
  private final FormatReader reader;
  private final Answers answers;
  private List<String> current = List.of();
  private int omitted;

  AskingReader(ReaderOptions options, RowSink sink) {
    super(sink);
    answers = options.answers();
    Answers watched = answers.watchedBy((headings, lines) -> current = List.copyOf(headings));
    reader = FormatReaders.readOnce(options.withAnswers(watched), this);
  }

  @Override
  public void proposed(List<String> headings, Question question) {
    Question asked = question.withHeadings(headings);
    if (questions.size() < answers.questionsMax(headings.size())) {
      questions.add(asked);
    } else if (!questions.contains(asked)) {
      omitted++;
    }
  }

  @Override
  public void omittedQuestions(int count) {
    omitted += count;
  }

  @Override
  public String read(InputStream in) throws IOException {
    String format = readCollecting(in);
    if (!questions.isEmpty()) {
      throw FormatException.asking(
          questions.iterator().next().reason()
              + "; nothing was stored: answer the questions, or pass --accept"
              + (omitted == 0 ? "" : "; " + Question.omitted(omitted)),
          List.copyOf(questions),
          null);
    }
    return format;
  }

  private String readCollecting(InputStream in) throws IOException {
    try {
      return reader.read(in);
    } catch (FormatException e) {
      e.questions()
          .forEach(one -> proposed(one.headings().isEmpty() ? current : one.headings(), one));
      throw e.questions().isEmpty()
          ? e
          : FormatException.asking(
              String.valueOf(e.getMessage()), List.copyOf(questions), e.table());
    }
  }
}
