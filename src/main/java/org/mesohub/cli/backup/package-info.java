/**
 * Backup, restore, repair and recover commands, and the format of a {@link
 * org.mesohub.backup.folder.BackupFolder}.
 */
@NullMarked
package org.mesohub.cli.backup;

import org.jspecify.annotations.NullMarked;
