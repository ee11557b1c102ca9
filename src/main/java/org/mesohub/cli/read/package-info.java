/** The commands that read rows, stations, days and commits. See {@link GetCommand}. */
@NullMarked
package org.mesohub.cli.read;

import org.jspecify.annotations.NullMarked;
