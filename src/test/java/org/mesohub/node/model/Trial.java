package org.mesohub.node.model;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.model.oracle.World;

/** Runs sequences against new clusters, and shortens those that fail. */
final class Trial {
  /**
   * Each organisation starts with a station of another network that shares an id, and that no later
   * step may affect. It also keeps every column in the store.
   */
  private static final List<Step> BYSTANDERS =
      Step.parseAll(
          "0 put id=12/A from=1 to=32 coordinates=yes; 100 put id=12/A from=24 to=32 coordinates=yes in=partner");

  private static final Duration SHORTENING_MAX =
      Duration.ofSeconds(Long.getLong("model.shorten", 240));

  /**
   * @param steps those that applied, up to the one that failed
   * @param kind the question or operation that failed
   */
  private record Failure(List<Step> steps, String kind, List<String> commands, Throwable cause) {}

  private final Path folder;
  private final Tally tally = new Tally();

  Trial(Path folder) {
    this.folder = folder;
  }

  Tally tally() {
    return tally;
  }

  /** Fails with a shortened sequence if the product differs from the oracle. */
  void verify(String name, List<Step> steps) {
    run(steps)
        .ifPresent(first -> {
          // A timeout may end the shortening.
          System.out.println(name + " failed: " + first.cause.getMessage());
          Failure shortest = first.cause instanceof InterruptedException ? first : shorten(first);
          throw new AssertionError(
              "%s: %s%nShortened from %d steps; replay with -Dmodel.steps='%n%s'%nIts commands:%n%s"
                  .formatted(
                      name,
                      shortest.cause.getMessage(),
                      first.steps.size(),
                      Step.format(shortest.steps),
                      String.join("\n", shortest.commands)),
              first.cause);
        });
  }

  private Failure shorten(Failure first) {
    long deadline = System.nanoTime() + SHORTENING_MAX.toNanos();
    var failures = new ArrayList<>(List.of(first));
    Predicate<List<Step>> failsAlike =
        steps ->
            System.nanoTime() < deadline
                && run(steps)
                    .filter(next -> next.kind.equals(first.kind))
                    .map(failures::add)
                    .isPresent();
    List<Step> focused = Questions.only(first.kind, first.steps);
    boolean suffices = first.cause instanceof Inquiry.WrongAnswer && failsAlike.test(focused);
    Shortener.shorten(suffices ? focused : first.steps, failsAlike);
    return failures.get(failures.size() - 1);
  }

  private Optional<Failure> run(List<Step> steps) {
    var world = new World();
    var applied = new ArrayList<Step>();
    List<String> commands = List.of();
    String stage = "start";
    Path data = folder.resolve("run");
    try (var clusters = new Clusters(Files.createDirectories(data), tally)) {
      commands = clusters.commands();
      clusters.start();
      for (Step step : BYSTANDERS) {
        RowOperations.put(step, world.of(step.organisation())).run(clusters);
      }
      ShareOperations.connect(world, clusters);
      for (Step step : steps) {
        Operation.Action action = Operations.named(step.operation()).meaning().apply(step, world);
        if (action != null) {
          stage = step.operation();
          applied.add(step);
          action.run(clusters);
          tally.add(stage, 1);
        }
      }
      stage = "shutdown";
      return Optional.empty();
    } catch (Exception | AssertionError e) {
      String kind = e instanceof Inquiry.WrongAnswer wrong ? wrong.question : stage;
      return Optional.of(new Failure(applied, kind, commands, e));
    } finally {
      RecoveryRig.remove(data);
    }
  }
}
