/** The {@link Query} model and the {@link QueryEngine}: plan, scan, filter, project. Pure. */
@NullMarked
package org.mesohub.query;

import org.jspecify.annotations.NullMarked;
