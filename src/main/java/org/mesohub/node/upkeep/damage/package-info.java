/** Detects lost chunks ({@link DamageMonitor}) and repairs the loss ({@link Repairer}). */
@NullMarked
package org.mesohub.node.upkeep.damage;

import org.jspecify.annotations.NullMarked;
