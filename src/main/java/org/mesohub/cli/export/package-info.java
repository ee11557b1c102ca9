/** The export command and the folder that it maintains. */
@NullMarked
package org.mesohub.cli.export;

import org.jspecify.annotations.NullMarked;
