/** Backup, restore, repair and recover commands. */
@NullMarked
package org.mesohub.cli.backup;

import org.jspecify.annotations.NullMarked;
