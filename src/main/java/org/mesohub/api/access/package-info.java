/** Network scopes, rate limits and the audit log, for all protocols. See {@link ScopedNode}. */
@NullMarked
package org.mesohub.api.access;

import org.jspecify.annotations.NullMarked;
