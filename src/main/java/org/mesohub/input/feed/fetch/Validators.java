package org.mesohub.input.feed.fetch;

/**
 * What identifies a version of a resource in a conditional request. Absent values are empty.
 *
 * @param url the resource, after redirects
 */
public record Validators(String url, String etag, String lastModified) {
  public static final Validators NONE = new Validators("", "", "");
}
