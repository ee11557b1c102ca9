/** What the heading of a column says: its variable, unit and role. */
@NullMarked
package org.mesohub.format.heading;

import org.jspecify.annotations.NullMarked;
