package org.mesohub.observation;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the values of a row version were read. A column has no entry if its format or its client has
 * defined it. Immutable.
 */
public final class Meanings {
  /** Nothing is known, as of the rows that release 0.5.0 stored. */
  public static final Meanings NONE = new Meanings(List.of(), Kind.UNKNOWN);

  /** Of rows whose format or client has defined all columns. */
  public static final Meanings DEFINED = new Meanings(List.of(), Kind.KNOWN);

  /** Of rows that came back from a copy without their meanings, and may have been corrected. */
  public static final Meanings LOST = new Meanings(List.of(), Kind.LOST);

  private enum Kind {
    KNOWN,
    UNKNOWN,
    LOST
  }

  private static final Comparator<FieldMeaning> ORDER =
      Comparator.comparing(FieldMeaning::column)
          .thenComparing(FieldMeaning::heading)
          .thenComparing(FieldMeaning::unitCell);

  private final List<FieldMeaning> fields;
  private final Kind kind;

  /** Origins are compared for each row that is merged. */
  private final int hash;

  private Meanings(List<FieldMeaning> fields, Kind kind) {
    this.fields = fields;
    this.kind = kind;
    this.hash = fields.hashCode();
  }

  public static Meanings of(Collection<FieldMeaning> fields) {
    return fields.isEmpty()
        ? DEFINED
        : new Meanings(fields.stream().distinct().sorted(ORDER).toList(), Kind.KNOWN);
  }

  public boolean hasCurated() {
    return fields.stream().anyMatch(FieldMeaning::isCurated);
  }

  public boolean areKnown() {
    return kind == Kind.KNOWN;
  }

  /** In the order of their columns. */
  public List<FieldMeaning> fields() {
    return fields;
  }

  /** The entries of a column: its heading, and the label by which a curator has changed it. */
  public List<FieldMeaning> in(Column column) {
    return fields.stream().filter(field -> field.column().equals(column)).toList();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other == this
        || (other instanceof Meanings meanings
            && hash == meanings.hash
            && kind == meanings.kind
            && fields.equals(meanings.fields));
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public String toString() {
    return areKnown() ? fields.toString() : kind.toString();
  }
}
