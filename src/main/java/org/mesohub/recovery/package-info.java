/**
 * Protection against a lost or damaged log: the commit mark, catalogue checkpoints in the store,
 * what is set aside instead of deleted, and offline recovery. See docs/design/015-recovery.md.
 */
@NullMarked
package org.mesohub.recovery;

import org.jspecify.annotations.NullMarked;
