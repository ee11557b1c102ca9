package org.mesohub.node.model;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.model.oracle.Oracle;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Station;

/** One question to one cluster. The question adds the oracle's facts and those of the product. */
record Inquiry(Oracle oracle, Filter filter, Client client, Facts expected, Facts actual) {
  private static final int DIFFERENCES_SHOWN = 6;

  /** A wrong answer, or a request that failed. */
  static final class WrongAnswer extends AssertionError {
    private static final long serialVersionUID = 1;
    final String question;

    WrongAnswer(String question, String message, @Nullable Throwable cause) {
      super(question + " " + message, cause);
      this.question = question;
    }
  }

  Inquiry(Oracle oracle, Filter filter, Client client) {
    this(oracle, filter, client, new Facts(), new Facts());
  }

  List<Station> stations() {
    return filter.stations(oracle);
  }

  List<Row> rows() {
    return filter.rows(oracle);
  }

  /** Asks a question, and throws unless the answer is the oracle's. */
  void verify(String name, Questions.Asker asker, Tally tally) {
    String context = "at the %s, %s: ".formatted(client.cluster(), filter);
    try {
      asker.ask(this);
    } catch (Exception | AssertionError e) {
      throw new WrongAnswer(name, context + e, e);
    }
    List<String> differences = expected.differences(actual);
    if (!differences.isEmpty()) {
      String shown =
          differences.stream().limit(DIFFERENCES_SHOWN).collect(Collectors.joining("\n  "));
      throw new WrongAnswer(name, context + differences.size() + " differences\n  " + shown, null);
    }
    tally.add(name + " at the " + client.cluster(), expected.count(Draw.NETWORK));
  }
}
