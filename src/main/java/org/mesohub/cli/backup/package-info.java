/** Backup, restore, repair and recover commands, and the format of a {@link BackupFolder}. */
@NullMarked
package org.mesohub.cli.backup;

import org.jspecify.annotations.NullMarked;
