package org.mesohub.observation.station;

import java.util.HashMap;

/**
 * Joins two copies of one edit. A copy may lack what a {@link Disclosure} has withheld, or be in
 * the plain form of an earlier release.
 */
public final class Completion {
  private Completion() {}

  /** A known edit with what another copy of it adds; an equal edit if that is nothing. */
  public static Edit of(Edit known, Edit copy) {
    Edit formed = copy.form().length() > known.form().length() ? known.with(copy.change()) : known;
    if (!known.stamp().cluster().equals(copy.stamp().cluster())) {
      return formed; // no cluster speaks for another
    }
    boolean lacksReason =
        known.reason().isEmpty()
            || (known.reason().equals(Disclosure.PRIVATE_REASON) && !copy.reason().isEmpty());
    return new Edit(
        known.station(),
        known.period(),
        change(formed.change(), copy.change()),
        lacksReason ? copy.reason() : known.reason(),
        known.stamp(),
        known.index(),
        known.isPublic() || copy.isPublic());
  }

  private static Change change(Change known, Change copy) {
    if (known instanceof Change.Note own && copy instanceof Change.Note other) {
      return other.text().length() > own.text().length() ? other : own;
    }
    if (known instanceof Change.Describe own && copy instanceof Change.Describe other) {
      var attributes = new HashMap<>(other.attributes());
      attributes.putAll(own.attributes());
      return new Change.Describe(
          own.values(), own.cleared(), own.identifiers(), attributes, own.keepsHistory());
    }
    return known;
  }
}
