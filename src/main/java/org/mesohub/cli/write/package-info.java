/** The commands that put, watch, delete, revert and generate. See {@link PutCommand}. */
@NullMarked
package org.mesohub.cli.write;

import org.jspecify.annotations.NullMarked;
