package org.mesohub.feed.fetch;

import org.mesohub.Internal;

/**
 * What identifies a version of a resource in a conditional request. Absent values are empty.
 *
 * @param url the resource, after redirects
 */
@Internal(shared = true)
public record Validators(String url, String etag, String lastModified) {
  public static final Validators NONE = new Validators("", "", "");
}
