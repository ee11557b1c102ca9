package org.mesohub.node.model;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.model.oracle.Row;
import org.mesohub.node.model.oracle.Station;
import org.mesohub.node.model.oracle.View;
import org.mesohub.node.model.oracle.World;

/** One question to one cluster. The question adds the oracle's facts and those of the product. */
record Inquiry(View view, Filter filter, Client client, Facts expected, Facts actual) {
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

  Inquiry(View view, Filter filter, Client client) {
    this(view, filter, client, new Facts(), new Facts());
  }

  List<Station> stations() {
    return filter.stations(view);
  }

  List<Row> rows() {
    return filter.rows(view);
  }

  /**
   * Asks a question, and throws unless the answer is the oracle's or names an outage that may
   * affect it.
   */
  void verify(String name, Questions.Asker asker, Tally tally) {
    String context =
        "at the %s%s, %s: ".formatted(client.cluster(), client.local() ? " alone" : "", filter);
    client.warnings().clear();
    try {
      asker.ask(this);
    } catch (Client.Incomplete e) {
      if (isUnshared(e.getMessage())) {
        return;
      }
      if (!view.mayBeIncomplete(filter.network()) || !e.getMessage().contains(view.down())) {
        throw new WrongAnswer(name, context + e, e);
      }
      tally.add(Tally.INCOMPLETE, 1);
      return;
    } catch (Exception | AssertionError e) {
      throw new WrongAnswer(name, context + e, e);
    }
    List<String> differences =
        expected.differences(actual).stream()
            .filter(difference -> !isDeclaredOutdated(difference))
            .toList();
    if (!differences.isEmpty()) {
      String shown =
          differences.stream().limit(DIFFERENCES_SHOWN).collect(Collectors.joining("\n  "));
      throw new WrongAnswer(name, context + differences.size() + " differences\n  " + shown, null);
    }
    String network = Draw.NETWORK + (client.cluster().equals(World.FARM) ? "@" + World.OWNER : "");
    tally.add(name + " at the " + client.cluster(), expected.count(network));
    if (client.cluster().equals(World.PARTNER) && !client.local()) {
      tally.add(name + " of a shared network", expected.count(Draw.NETWORK + "@" + World.OWNER));
    }
    if (view.down() != null && !view.mayBeIncomplete(filter.network())) {
      tally.add(name + " in an outage", expected.count(Draw.NETWORK));
    }
  }

  /** Whether the cause of an incomplete answer is that the named network is not shared. */
  boolean isUnshared(String cause) {
    return view.mayBeUnshared(filter.network()) && cause.contains("REFUSED");
  }

  private boolean isDeclaredOutdated(String difference) {
    return view.outdated().stream()
        .filter(network ->
            difference.startsWith(network + "/") && difference.endsWith(", expected none"))
        .anyMatch(network ->
            client.warnings().stream()
                .anyMatch(warning -> warning.contains("the copy of network " + network)));
  }
}
