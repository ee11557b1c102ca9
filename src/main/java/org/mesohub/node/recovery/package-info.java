/**
 * Protects against a lost or damaged log with a commit mark and catalogue checkpoints, and sets
 * data aside instead of deleting it. See {@link LogGuard} and
 * docs/development/design/consensus.md#detecting-a-lost-log.
 */
@NullMarked
package org.mesohub.node.recovery;

import org.jspecify.annotations.NullMarked;
