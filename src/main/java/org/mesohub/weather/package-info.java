/** What meteorologists compute: checks, statistics, the states of stations and reports. */
@NullMarked
package org.mesohub.weather;

import org.jspecify.annotations.NullMarked;
