/** Keeps the overview of the stations current. */
@NullMarked
package org.mesohub.monitor;

import org.jspecify.annotations.NullMarked;
