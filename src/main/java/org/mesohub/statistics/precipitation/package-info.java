/** Turns each kind of precipitation report into amounts that do not overlap. */
@NullMarked
package org.mesohub.statistics.precipitation;

import org.jspecify.annotations.NullMarked;
