package org.mesohub.observation;

/** The name of a partner's network in this cluster: {@code valley@lab}. */
public final class QualifiedName {
  /** What {@link #isPart} accepts, for messages. */
  public static final String PART_SYNTAX = "1 to 64 letters, digits, or . _ - / +";

  private static final char SEPARATOR = '@';

  private QualifiedName() {}

  public static String of(String network, String owner) {
    return network + SEPARATOR + owner;
  }

  /** The cluster that a name is qualified by; empty for a bare name. */
  public static String owner(String name) {
    int separator = name.lastIndexOf(SEPARATOR);
    return separator < 0 ? "" : name.substring(separator + 1);
  }

  /** The name of a network at its owner. */
  public static String bare(String name) {
    int separator = name.lastIndexOf(SEPARATOR);
    return separator < 0 ? name : name.substring(0, separator);
  }

  /** Whether a text may be chosen as the name of a cluster or of an own network. */
  public static boolean isPart(String name) {
    return name.matches("[\\p{L}\\p{N}._/+-]{1,64}");
  }

  /** Whether a network is that of a partner, and not an own or joint one. */
  public static boolean isQualified(String network) {
    return !owner(network).isEmpty();
  }

  /** Whether two names are qualified by the same cluster. */
  public static boolean haveSameOwner(String one, String other) {
    return isQualified(one) && owner(one).equals(owner(other));
  }
}
