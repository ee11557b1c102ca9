package org.mesohub.node.model.oracle;

import java.util.List;

/** One organisation's network as the other has it: shared or not, and copied or not. */
public final class Share {
  private final String owner;
  private final String network;
  private final Oracle source;
  private boolean granted;
  private boolean copyWanted;
  private boolean everCopied;

  /** The copy as it was when it was last updated. */
  private List<Station> frozen = List.of();

  Share(String owner, String network, Oracle source) {
    this.owner = owner;
    this.network = network;
    this.source = source;
  }

  public String owner() {
    return owner;
  }

  public String reader() {
    return World.other(owner);
  }

  public String network() {
    return network;
  }

  public String qualifiedName() {
    return network + "@" + owner;
  }

  public boolean isGranted() {
    return granted;
  }

  public boolean isCopying() {
    return granted && copyWanted;
  }

  /** Whether the reader merges the shared network with a copy that it no longer updates. */
  boolean hasStoppedCopy() {
    return granted && !copyWanted && !frozen.isEmpty();
  }

  public void setGranted(boolean granted) {
    freeze();
    this.granted = granted;
  }

  public void setCopyWanted(boolean copyWanted) {
    freeze();
    this.copyWanted = copyWanted;
    everCopied |= copyWanted;
  }

  public boolean wasEverCopied() {
    return everCopied;
  }

  /** What the reader has without asking the owner. */
  public List<Station> stored() {
    return isCopying() ? current() : frozen;
  }

  public List<Station> readable() {
    return granted ? current() : frozen;
  }

  private List<Station> current() {
    return source.stations("@" + owner).stream()
        .filter(station -> station.network().equals(qualifiedName()))
        .toList();
  }

  /** A frozen copy without rows lists no stations. */
  private void freeze() {
    frozen = stored().stream().allMatch(station -> station.rows().isEmpty()) ? List.of() : stored();
  }
}
