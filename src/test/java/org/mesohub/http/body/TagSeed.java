package org.mesohub.http.body;

import java.util.UUID;

/** Exposes the seed of derived ETags to tests in other packages. */
public final class TagSeed {
  private TagSeed() {}

  public static UUID current() {
    return EntityTags.tagSeed;
  }
}
