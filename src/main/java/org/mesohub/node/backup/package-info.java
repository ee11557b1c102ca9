/** The server side of backup, restore and repair from a backup. See {@link LocalBackups}. */
@NullMarked
package org.mesohub.node.backup;

import org.jspecify.annotations.NullMarked;
