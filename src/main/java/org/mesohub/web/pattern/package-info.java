/**
 * Regular expressions of clients: the dialect and the matches of {@code java.util.regex}, at a
 * bounded cost.
 */
@NullMarked
package org.mesohub.web.pattern;

import org.jspecify.annotations.NullMarked;
