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
import org.mesohub.cli.terminal.TextTable;
import org.mesohub.format.ControlCodes;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.notice.Notice;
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
  private final Set<Preview.Remembered> confirmed = new HashSet<>();
  private volatile boolean ended;

  /** The notices of a put that has departed from a record. */
  private static final Set<String> CHANGES = Set.of("record_differs", "setting_differs");

  private static final String UNCLEAR_REPLACEMENT = "replacement_unclear";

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
    List<PutHeader.Answer> ofAll =
        header.getAnswersList().stream().filter(one -> one.getHeadingsCount() == 0).toList();
    return header
        .setAsk(!header.getAccept())
        .setReview(true)
        .setConfirmChanges(!header.getAccept() && !header.getDryRun())
        .clearAnswers()
        .addAllAnswers(ofAll)
        .addAllAnswers(lines);
  }

  /** Puts a file. The header gains the answers. */
  PutResponse put(String file, PutHeader.Builder header, Function<PutHeader, PutResponse> send) {
    try {
      return sendAsking(file, header, send);
    } catch (CallException e) {
      Notice doubt = e.notice();
      if (header.getDryRun() || doubt == null || !doubt.code().id().equals(UNCLEAR_REPLACEMENT)) {
        throw e;
      }
      meter.aside(() -> {
        console.message(file + ": " + doubt.statement());
        header.setReplaceAll(confirm("replace those values too?"));
      });
      if (!header.getReplaceAll()) {
        throw e;
      }
      return send.apply(header.build());
    }
  }

  /** Sends a file until no question is new. */
  private PutResponse sendAsking(
      String file, PutHeader.Builder header, Function<PutHeader, PutResponse> send) {
    Set<Topic> asked = new HashSet<>();
    boolean isReviewed = false;
    while (true) {
      requireInput();
      asking(header).setReview(!isReviewed);
      PutResponse done = sendConfirming(file, header, send);
      if (!header.getAsk() || done.getQuestionsCount() == 0) {
        return done;
      }
      List<Question> fresh =
          done.getQuestionsList().stream().filter(one -> !asked.contains(Topic.of(one))).toList();
      if (fresh.isEmpty()
          && !isReviewed
          && done.getQuestionsList().stream().anyMatch(ColumnReview::isOffer)) {
        isReviewed = true;
        continue;
      }
      if (fresh.isEmpty()) {
        return sendConfirming(file, header.setAsk(false), send);
      }
      Question offer = fresh.stream().filter(ColumnReview::isOffer).findFirst().orElse(null);
      ColumnReview review = offer == null ? null : ColumnReview.of(console, offer, done);
      // The keys come first, because the station decides which records apply.
      List<Question> first =
          fresh.stream()
              .filter(one -> !ColumnReview.isOffer(one) && (review == null || review.isOfKeys(one)))
              .toList();
      if (offer != null && review != null && first.isEmpty()) {
        meter.aside(() -> look(file, offer, review, asked));
      } else if (first.isEmpty()) {
        isReviewed = true;
      } else {
        first.forEach(one -> asked.add(Topic.of(one)));
        meter.aside(() -> first.forEach(one -> answer(file, one, done.getPreview(), header)));
      }
    }
  }

  /** Sends a file, and once more if the person confirms that it departs from earlier files. */
  private PutResponse sendConfirming(
      String file, PutHeader.Builder header, Function<PutHeader, PutResponse> send) {
    PutResponse done = send.apply(header.build());
    Question question =
        done.getQuestionsList().stream()
            .filter(one -> one.getOption().equals(org.mesohub.format.Question.CHANGES))
            .findFirst()
            .orElse(null);
    if (question == null) {
      return done;
    }
    List<Preview.Remembered> changes =
        done.getPreview().getRememberedList().stream()
            .filter(one -> !one.getInstead().isEmpty())
            .toList();
    meter.aside(() -> confirmChanges(file + ": " + question.getReason(), changes));
    return send.apply(header.setConfirmChanges(false).build());
  }

  private void confirmChanges(String reason, List<Preview.Remembered> changes) {
    if (confirmed.containsAll(changes)) {
      return;
    }
    requireInput();
    console.message(reason + ":");
    var table = new TextTable(false);
    table.row("", "earlier files", "this file");
    for (Preview.Remembered one : changes) {
      String subject = one.getOption().isEmpty() ? one.getHeading() : "--" + one.getOption();
      table.row(subject, one.getEarlier(), one.getInstead());
    }
    table.render().lines().forEach(line -> console.err().println("  " + ControlCodes.inLine(line)));
    if (!confirm("store it with these changes?")) {
      requireInput();
      throw new CliException(
          ExitCode.REFUSED,
          "not stored; to read it as the earlier files were, put it without those answers");
    }
    confirmed.addAll(changes);
  }

  /** Asks for the units of a table, or if that is done, shows its columns. */
  private void look(String file, Question offer, ColumnReview review, Set<Topic> asked) {
    requireInput();
    var units = new Topic(offer.getHeadingsList(), "units", "", List.of());
    Topic topic = review.lacksUnits() && !answers.containsKey(units) ? units : Topic.of(offer);
    if (!answers.containsKey(topic)) {
      Optional<String> given = topic.equals(units) ? review.askUnits(file) : review.look(file);
      ended = given.isEmpty();
      requireInput();
      answers.put(topic, given.get());
      if (!given.get().isEmpty()) {
        lines.add(
            PutHeader.Answer.newBuilder()
                .addAllHeadings(topic.headings())
                .setLines(given.get())
                .build());
      }
    }
    if (!topic.equals(units)) {
      asked.add(topic);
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
        }
      }
      default -> {}
    }
  }

  /** Offers to replace other readings of a stored file, and the records that it departs from. */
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
        !header.getRemember()
            && done.getTypedNoticesList().stream().anyMatch(one -> CHANGES.contains(one.getCode()))
            && confirm("read later files in this way too, at all stations of the network?");
    if (!replace && !remember) {
      return;
    }
    header.setAsk(false).setConfirmChanges(false).setReportQuestions(false).setRemember(remember);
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
