/** The command that shows the state of each station. */
@NullMarked
package org.mesohub.cli.overview;

import org.jspecify.annotations.NullMarked;
