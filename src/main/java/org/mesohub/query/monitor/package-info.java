/** Keeps the overview of the stations current. */
@NullMarked
package org.mesohub.query.monitor;

import org.jspecify.annotations.NullMarked;
