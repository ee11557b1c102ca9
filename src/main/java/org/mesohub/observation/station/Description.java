package org.mesohub.observation.station;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeExpression;

/**
 * The metadata of a station: one text for each {@link Field}, empty where it is unknown. Immutable.
 * Every other station type embeds it, so a new field needs only its constant, the list readers and
 * the codecs, whose switches do not compile without it.
 *
 * @param implied those of a listed station; none in records and edits
 */
public record Description(List<String> texts, ImpliedZones implied) {
  /** Append new fields: {@link Description#of} depends on the order. */
  public enum Field {
    LATITUDE,
    LONGITUDE,
    ELEVATION,
    NAME,
    STATE,
    COUNTRY,
    NETWORK_NAME,
    STATUS,
    TIME_ZONE;

    /** Whether it is part of the position, and so a decimal number. */
    public boolean isCoordinate() {
      return compareTo(ELEVATION) <= 0;
    }
  }

  private static final List<Field> FIELDS = List.of(Field.values());
  private static final int TEXT_BYTES_MAX = 256;
  private static final Pattern BLANKS = Pattern.compile("\\s+");

  public static final Description NONE = of();

  public static Description from(Function<Field, String> text) {
    return new Description(FIELDS.stream().map(text).toList(), ImpliedZones.NONE);
  }

  /** The leading fields in the order of {@link Field}; the others are unknown. */
  public static Description of(String... texts) {
    return from(field -> field.ordinal() < texts.length ? texts[field.ordinal()] : "");
  }

  public String get(Field field) {
    return texts.get(field.ordinal());
  }

  public Description with(ImpliedZones zones) {
    return zones.equals(implied) ? this : new Description(texts, zones);
  }

  /** For hashes, which stay the same for a description without implied zones. */
  @Override
  public String toString() {
    return "Description[texts="
        + texts
        + (implied.equals(ImpliedZones.NONE) ? "" : ", " + implied)
        + "]";
  }

  /** Fills the unknown fields from another description. */
  public Description orElse(Description other) {
    return equals(NONE) || equals(other)
        ? other
        : from(field -> get(field).isEmpty() ? other.get(field) : get(field))
            .with(implied.and(other.implied));
  }

  /** Replaces all coordinates with those of another description, known or not. */
  public Description withPositionOf(Description other) {
    return equals(other)
        ? this
        : from(field -> field.isCoordinate() ? other.get(field) : get(field)).with(implied);
  }

  /**
   * Applies a later description. A field stays if the update leaves it empty, or has an equal
   * number in another spelling.
   */
  public Description updatedBy(Description update) {
    return equals(NONE)
        ? update
        : from(field -> isChangedBy(update, field) ? update.get(field) : get(field));
  }

  /** Clears the fields that {@link #updatedBy} would change. */
  public Description withoutChangesOf(Description update) {
    return from(field -> isChangedBy(update, field) ? "" : get(field));
  }

  boolean isChangedBy(Description update, Field field) {
    return changes(field, get(field), update.get(field));
  }

  /** Whether a text replaces the old one of a field; see {@link #updatedBy}. */
  static boolean changes(Field field, String old, String text) {
    return !text.isEmpty()
        && (field.isCoordinate() && !old.isEmpty()
            ? new BigDecimal(old).compareTo(new BigDecimal(text)) != 0
            : !old.equals(text));
  }

  /**
   * Trims the name and collapses its runs of blanks, which fixed-width lists leave behind. Spells a
   * zone such as {@code utc} as older releases read it.
   */
  public Description normalized() {
    String name = BLANKS.matcher(get(Field.NAME).strip()).replaceAll(" ");
    String given = get(Field.TIME_ZONE);
    String zone =
        given.matches("utc|[0-9:]+")
            ? TimeExpression.zone(given).map(ZoneId::getId).orElse(given)
            : given;
    return from(field -> field == Field.NAME ? name : field == Field.TIME_ZONE ? zone : get(field));
  }

  /** Why a text or the time zone is invalid; null if all are valid. */
  public @Nullable String fault() {
    for (Field field : FIELDS) {
      String text = get(field);
      if (field != Field.TIME_ZONE
          && text.getBytes(StandardCharsets.UTF_8).length > TEXT_BYTES_MAX) {
        return "a text is longer than "
            + TEXT_BYTES_MAX
            + " bytes; it begins "
            + text.substring(0, 40);
      }
    }
    String zone = get(Field.TIME_ZONE);
    try {
      ZoneId.of(zone.isEmpty() ? "Z" : zone.strip());
      return null;
    } catch (DateTimeException e) {
      return "time zone '" + zone + "' is not known; write it as America/Denver, or leave it out";
    }
  }
}
