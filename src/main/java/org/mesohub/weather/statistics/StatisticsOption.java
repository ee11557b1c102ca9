package org.mesohub.weather.statistics;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A field of {@link StatisticsOptions} with its declaration. The CLI, URLs, codecs, cache keys and
 * OpenAPI all follow from {@link #ALL}.
 */
public record StatisticsOption(Field field, Declared declared) {
  /** Sorted by name, so that all nodes compute the same cache keys. */
  public static final List<StatisticsOption> ALL =
      Stream.of(StatisticsOptions.class.getFields())
          .filter(field -> field.isAnnotationPresent(Declared.class))
          .map(field -> new StatisticsOption(field, field.getAnnotation(Declared.class)))
          .sorted(Comparator.comparing(StatisticsOption::name))
          .toList();

  private static final StatisticsOptions DEFAULTS = new StatisticsOptions();

  /** Declares an option. It applies to the commands for which it has a help text. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.FIELD)
  public @interface Declared {
    /** The name of the URL parameter and of the flag. */
    String name();

    /** The field of {@code StatsRequest} in camel case, if it is not named as the Java field. */
    String proto() default "";

    /** The placeholder of the value in the CLI's help. */
    String label() default "";

    /** Further flags, such as {@code -i}. */
    String[] aliases() default {};

    /** The help text for both commands. */
    String help() default "";

    /** The help text for {@code stats} alone. */
    String stats() default "";

    /** The help text for {@code indices} alone. */
    String indices() default "";

    /** The values that a URL accepts; empty for any. */
    String[] choices() default {};

    /** An example value, which marks the option as required in OpenAPI. */
    String required() default "";

    /** Whether the CLI already has the flag among those of all reads. */
    boolean common() default false;
  }

  public String name() {
    return declared.name();
  }

  public boolean isList() {
    return field.getType() == List.class;
  }

  /** The type of the value, or of a list's elements. */
  public Class<?> type() {
    return field.getGenericType() instanceof ParameterizedType list
        ? (Class<?>) list.getActualTypeArguments()[0]
        : field.getType();
  }

  /** The help text for {@code indices} or {@code stats}; empty if the option does not apply. */
  public String help(boolean ofIndices) {
    String text = declared.help() + (ofIndices ? declared.indices() : declared.stats());
    return text.replace("{measures}", Measure.NAMES);
  }

  /** The options of {@code indices} or of {@code stats}. */
  public static List<StatisticsOption> of(boolean ofIndices) {
    return ALL.stream().filter(one -> !one.help(ofIndices).isEmpty()).toList();
  }

  public Object get(StatisticsOptions options) {
    try {
      return field.get(options);
    } catch (IllegalAccessException e) {
      throw new LinkageError(name(), e);
    }
  }

  public void set(StatisticsOptions options, Object value) {
    try {
      field.set(options, value);
    } catch (IllegalAccessException e) {
      throw new LinkageError(name(), e);
    }
  }

  /** The options that differ from their defaults. */
  public static List<StatisticsOption> given(StatisticsOptions options) {
    return ALL.stream().filter(one -> !one.get(options).equals(one.get(DEFAULTS))).toList();
  }

  /**
   * Throws {@link org.mesohub.storage.scan.InvalidQueryException} for an option of the other
   * command.
   */
  public static void checkApplicable(StatisticsOptions options, boolean ofIndices) {
    for (StatisticsOption one : given(options)) {
      StatisticsRequest.refuse(
          one.help(ofIndices).isEmpty(),
          one.name() + ": applies only to " + (ofIndices ? "stats" : "indices") + "; leave it out");
    }
  }

  /** The part of a cache key that covers all declared options. */
  public static String cacheKey(StatisticsOptions options) {
    return given(options).stream()
        .map(one -> one.name() + "=" + one.get(options))
        .toList()
        .toString();
  }

  /** A copy, which can be changed independently. */
  public static StatisticsOptions copy(StatisticsOptions options) {
    var copy = new StatisticsOptions();
    copy.selection = options.selection;
    copy.quality = options.quality;
    ALL.forEach(option -> option.set(copy, option.get(options)));
    return copy;
  }
}
