package org.mesohub.http;

/**
 * The raster tiles that browsers draw below the map's stations.
 *
 * @param url an absolute XYZ template with a path; empty for none
 * @param attribution plain text that the map shows with them
 */
public record MapTiles(String url, String attribution) {
  public static final MapTiles NONE = new MapTiles("", "");

  /** The scheme, host and port; empty without tiles. */
  public String origin() {
    return url.isEmpty() ? "" : url.substring(0, url.indexOf('/', url.indexOf("//") + 2));
  }
}
