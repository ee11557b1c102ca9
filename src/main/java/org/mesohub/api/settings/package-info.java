/** Settings in the replicated log, which are changed at run time. See {@link Settings}. */
@NullMarked
package org.mesohub.api.settings;

import org.jspecify.annotations.NullMarked;
