package org.mesohub.cli.write;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ConfirmationPrompt;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.ProgressMeter;
import org.mesohub.observation.TimeExpression;
import org.mesohub.proto.v1.Preview;
import org.mesohub.proto.v1.Preview.Question;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutResponse;

/**
 * The dialog of {@code put} on a terminal. Files share their answers; the meter's lock serializes
 * the prompts.
 */
final class PutDialog {
  private final Console console;
  private final NodeClient client;
  private final ProgressMeter meter;
  private final boolean severalFiles;
  private final Map<Topic, String> answers = new HashMap<>();
  private final List<PutHeader.Answer> lines = new CopyOnWriteArrayList<>();
  private volatile boolean ended;

  /** The files at which mapping lines were given, until the offer to remember them. */
  private final Set<String> answeredFiles = new HashSet<>();

  /** What a question is about, whatever cells its reason quotes. */
  private record Topic(List<String> headings, String option, String column, List<String> detail) {
    static Topic of(Question question) {
      List<String> choices =
          question.getChoicesList().stream().map(Preview.Choice::getValue).sorted().toList();
      return new Topic(
          question.getHeadingsList(),
          question.getOption(),
          question.getColumn(),
          choices.isEmpty() ? List.of(question.getReason()) : choices);
    }
  }

  PutDialog(Console console, NodeClient client, ProgressMeter meter, boolean severalFiles) {
    this.console = console;
    this.client = client;
    this.meter = meter;
    this.severalFiles = severalFiles;
  }

  /** Adds the answers so far, and has the node refuse what they leave open. */
  PutHeader.Builder asking(PutHeader.Builder header) {
    return header.setAsk(!header.getAccept()).clearAnswers().addAllAnswers(lines);
  }

  /** Sends a file until no question is new. The header gains the answers. */
  PutResponse put(String file, PutHeader.Builder header, Function<PutHeader, PutResponse> send) {
    Set<Topic> asked = new HashSet<>();
    while (true) {
      requireInput();
      PutResponse done = send.apply(asking(header).build());
      if (!header.getAsk() || done.getQuestionsCount() == 0) {
        return done;
      }
      List<Question> fresh =
          done.getQuestionsList().stream().filter(one -> asked.add(Topic.of(one))).toList();
      if (fresh.isEmpty()) {
        return send.apply(header.setAsk(false).build());
      }
      meter.aside(() -> fresh.forEach(one -> answer(file, one, done.getPreview(), header)));
    }
  }

  private void answer(String file, Question question, Preview preview, PutHeader.Builder header) {
    requireInput();
    Topic topic = Topic.of(question);
    boolean isNew = !answers.containsKey(topic);
    Optional<String> given =
        Optional.ofNullable(answers.get(topic))
            .or(() -> new QuestionPrompt(console, question).ask(file, preview));
    ended = given.isEmpty();
    requireInput();
    String value = given.get().replaceFirst("^station *: *(.*)$", "$1");
    String option = value.equals(given.get()) ? question.getOption() : "station";
    if (isNew
        && (!option.equals("station")
            || (severalFiles && confirm("are all files with these headings of this station?")))) {
      answers.put(topic, given.get());
    }
    switch (value.isEmpty() ? "" : option) {
      case "station" -> header.setStation(value);
      case "zone" -> header.setZone(value);
      case "time-format" -> header.setTimeFormat(value);
      case "decimal" -> header.setDecimal(value);
      case "table-interval" -> header.setIntervalS((int) TimeExpression.seconds(value).orElse(0));
      case "sheet" -> header.setSheet(value);
      case "format" -> header.setFormat(value);
      case "mapping" -> {
        if (isNew) {
          lines.add(
              PutHeader.Answer.newBuilder()
                  .addAllHeadings(topic.headings())
                  .setLines(value)
                  .build());
          answeredFiles.add(file);
        }
      }
      default -> {}
    }
  }

  /** Offers to replace other readings of a stored file, and to remember its answers. */
  void followUp(
      String file,
      PutHeader.Builder header,
      PutResponse done,
      Function<PutHeader, PutResponse> send) {
    boolean replace =
        done.getOtherReadingsCount() > 0
            && canRevert(file, done)
            && confirm(file + ": replace the earlier reading now?");
    boolean remember =
        answeredFiles.remove(file)
            && !header.getRemember()
            && confirm("remember these answers for this network and these headings?");
    if (!replace && !remember) {
      return;
    }
    header.setAsk(false).setReportQuestions(false).setRemember(remember);
    try {
      if (replace) {
        // The node replays the token only for the same bytes: nothing is reverted if the file has
        // changed or gone.
        var unused = send.apply(header.clone().setRemember(false).build());
        done.getOtherReadingsList().forEach(id -> RevertCommand.revertPut(console, client, id));
      }
      // A revert may remove values that both readings have.
      PutResponse again = send.apply(header.clearToken().build());
      Stream.concat(again.getNotesList().stream(), again.getWarningsList().stream())
          .filter(
              text -> !done.getNotesList().contains(text) && !done.getWarningsList().contains(text))
          .forEach(text -> console.message(file + ": " + text));
    } catch (RuntimeException e) {
      console.message(
          file
              + (replace
                  ? ": the replacement is incomplete, and values of a reverted put may be missing"
                  : ": stored, but the answers may not be remembered")
              + "; put the file again with the same answers");
      throw e;
    }
  }

  private boolean canRevert(String file, PutResponse done) {
    try {
      RevertCommand.checkPut(console, client, done.getOtherReadings(0));
      return true;
    } catch (CallException e) {
      console.message(
          file + ": stored, but the earlier reading cannot be reverted: " + e.getMessage());
      return false;
    }
  }

  private boolean confirm(String question) {
    Optional<String> answer =
        ended
            ? Optional.empty()
            : ConfirmationPrompt.line(console, "mesohub: " + question + " [y/N] ");
    ended = answer.isEmpty();
    return answer.orElse("").matches("(?i)y|yes");
  }

  boolean hasEnded() {
    return ended;
  }

  private void requireInput() {
    if (ended) {
      throw new CliException(
          ExitCode.REFUSED,
          "input ended at a question, so this file was not stored; answer it, or pass --accept");
    }
  }
}
