package org.mesohub.node.model.oracle;

import org.jspecify.annotations.Nullable;

/** What the records of a station say about one slot. */
public record Description(@Nullable String name, @Nullable Place place, boolean retired) {
  public static final Description NONE = new Description(null, null, false);

  public Description withName(String other) {
    return new Description(other, place, retired);
  }

  public Description withPlace(Place other) {
    return new Description(name, other, retired);
  }

  public Description withRetired(boolean other) {
    return new Description(name, place, other);
  }

  /** Fills in the name and the place, but not the status. */
  Description orElse(Description other) {
    return new Description(
        name == null ? other.name : name, place == null ? other.place : place, retired);
  }
}
