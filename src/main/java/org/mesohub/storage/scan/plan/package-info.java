/**
 * Selects the chunks, blocks and columns that a query reads ({@link Planner}), and derives its
 * cache key ({@link ResultFingerprint}).
 */
@NullMarked
package org.mesohub.storage.scan.plan;

import org.jspecify.annotations.NullMarked;
