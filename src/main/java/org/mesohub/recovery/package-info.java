/**
 * Protects against a lost or damaged log with a commit mark and catalogue checkpoints, and sets
 * data aside instead of deleting it. See {@link LogGuard} and
 * docs/development/design/015-recovery.md.
 */
@NullMarked
package org.mesohub.recovery;

import org.jspecify.annotations.NullMarked;
