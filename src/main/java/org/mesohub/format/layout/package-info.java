/** The known layouts of delimited tables, each of which turns a header into a plan for its rows. */
@NullMarked
package org.mesohub.format.layout;

import org.jspecify.annotations.NullMarked;
