/** The format of a backup on disk. See {@link BackupFolder}. */
@NullMarked
package org.mesohub.node.backup.folder;

import org.jspecify.annotations.NullMarked;
