/** URLs to requests for statistics, and their results to tables. */
@NullMarked
package org.mesohub.web.statistics;

import org.jspecify.annotations.NullMarked;
