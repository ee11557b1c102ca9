/** Lost chunks: finding them by comparing the store with the catalogue, and repairing the loss. */
@NullMarked
package org.mesohub.upkeep.damage;

import org.jspecify.annotations.NullMarked;
