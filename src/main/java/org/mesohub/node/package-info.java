/**
 * The composition root: {@link Node} builds a running node from its configuration, and {@link
 * Supervisor} restarts it after a transient failure.
 */
@NullMarked
package org.mesohub.node;

import org.jspecify.annotations.NullMarked;
