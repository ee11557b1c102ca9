/** The export command and the folder that it maintains. See {@link ExportCommand}. */
@NullMarked
package org.mesohub.cli.export;

import org.jspecify.annotations.NullMarked;
