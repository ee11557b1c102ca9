package org.mesohub.api.settings;

import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How a kind of setting is backed up. In a restore, the target's own value of a setting prevails.
 *
 * @param label what an operator calls the settings, in the plural
 * @param name what an operator calls one setting, given its key and value
 * @param secrets null if the settings have no plain secret
 */
public record BackupPolicy<T>(
    Part part, String label, BiFunction<String, T, String> name, @Nullable Secrets<T> secrets) {

  public enum Part {
    /** Belongs to the machines of one cluster, or is valid only for a short time. */
    NONE,
    /** Says what the rows mean, or what is done with them. */
    MEANING,
    /** Lets somebody read or write. A restore can leave it out. */
    ACCESS,
    /** Will be {@link #ACCESS} once an administrator confirms it. */
    PAUSED
  }

  /**
   * The plain secrets of a kind, which a backup has only on request.
   *
   * @param removal returns a value without them; null if nothing remains of it
   * @param omission a line for the operator, in which {@code %s} stands for the names
   */
  public record Secrets<T>(Function<T, @Nullable T> removal, String omission) {}

  public static <T> BackupPolicy<T> never() {
    return of(Part.NONE, "", (key, value) -> key);
  }

  public static <T> BackupPolicy<T> of(
      Part part, String label, BiFunction<String, T, String> name) {
    return new BackupPolicy<>(part, label, name, null);
  }

  public BackupPolicy<T> withSecrets(Function<T, @Nullable T> removal, String omission) {
    return new BackupPolicy<>(part, label, name, new Secrets<>(removal, omission));
  }

  /** The names of some settings, sorted and each once. */
  public String names(Map<String, T> settings) {
    return settings.entrySet().stream()
        .map(one -> name.apply(one.getKey(), one.getValue()))
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /** A line with the label and the names of some settings; empty if there are none. */
  public Optional<String> describe(Map<String, T> settings) {
    return settings.isEmpty() ? Optional.empty() : Optional.of(label + ": " + names(settings));
  }
}
