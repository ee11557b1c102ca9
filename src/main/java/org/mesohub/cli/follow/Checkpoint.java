package org.mesohub.cli.follow;

/**
 * The durable state of one followed file.
 *
 * @param id names the checkpoint, whatever the file is renamed to
 * @param path where the file was last seen, absolute
 * @param origin its path before any rotation
 * @param source its source name, which a rotation does not change
 * @param stamp the file when it was last known to have the stored prefix
 */
record Checkpoint(
    String id, String path, String origin, String source, Stamp stamp, Position position) {

  Checkpoint with(Stamp newStamp, Position newPosition) {
    return new Checkpoint(id, path, origin, source, newStamp, newPosition);
  }
}
