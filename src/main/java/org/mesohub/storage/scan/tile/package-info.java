/**
 * The file format of a station-major {@link Tile}: one column of a period's current rows, ordered
 * by station id, network and time. See docs/development/design/reads.md#tiles.
 */
@NullMarked
package org.mesohub.storage.scan.tile;

import org.jspecify.annotations.NullMarked;
