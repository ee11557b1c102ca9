package org.mesohub.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.mesohub.weather.statistics.StatisticsOption;

/**
 * Prints the questions of a list, and then drawn ones, each after a question mark. Fails unless the
 * list accounts for the product's tables of routes and options. Arguments: the list, and a seed.
 */
public final class SlowLinkQuestions {
  /** More than are timed, since the owner refuses some combinations. */
  private static final int DRAWN = 500;

  private final List<String> listed = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private final List<String> bases = new ArrayList<>();
  private final Map<String, String> samples = new HashMap<>();

  public static void main(String[] args) throws IOException {
    var questions = new SlowLinkQuestions();
    Files.readAllLines(Path.of(args[0])).forEach(questions::read);
    questions.requireAll();
    questions.listed.forEach(System.out::println);
    var random = new Random(Long.parseLong(args[1]));
    for (int i = 0; i < DRAWN; i++) {
      System.out.println("?" + questions.draw(random));
    }
  }

  private void read(String line) {
    List<String> words = List.of(line.split(" "));
    switch (words.get(0)) {
      case "", "#" -> {}
      case "skip" -> skipped.addAll(words.subList(1, words.size()));
      case "base" -> bases.add(words.get(1));
      case "option" -> samples.put(words.get(1), words.size() > 2 ? words.get(2) : "");
      default -> listed.add(line);
    }
  }

  private void requireAll() {
    var missing = new ArrayList<String>();
    for (HttpInterface<?> routes : HttpRoutes.INTERFACES) {
      for (HttpInterface.Endpoint<?> route : routes.endpoints()) {
        String pattern = route.path().replaceAll(":\\w+", "[^/?]+").replace("*", ".*") + "(\\?.*)?";
        if (route.kind() == HttpInterface.Endpoint.Kind.DATA
            && !skipped.contains(route.path())
            && listed.stream().noneMatch(question -> question.matches(pattern))) {
          missing.add(route.path());
        }
      }
    }
    StatisticsOption.ALL.stream()
        .map(StatisticsOption::name)
        .filter(name -> !samples.containsKey(name))
        .forEach(missing::add);
    if (!missing.isEmpty()) {
      throw new IllegalStateException("the list of questions lacks " + missing + ": add them");
    }
  }

  private String draw(Random random) {
    String question = bases.get(random.nextInt(bases.size()));
    List<StatisticsOption> options = StatisticsOption.of(question.startsWith("/indices"));
    for (int added = 0; added < 2; ) {
      String name = options.get(random.nextInt(options.size())).name();
      if (!samples.get(name).isEmpty() && !question.matches(".*[?&]" + name + "=.*")) {
        question += "&" + name + "=" + samples.get(name);
        added++;
      }
    }
    return question;
  }
}
