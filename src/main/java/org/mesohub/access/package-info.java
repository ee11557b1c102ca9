/** Access control below the protocols: network scopes, rate limits and the audit log. */
@NullMarked
package org.mesohub.access;

import org.jspecify.annotations.NullMarked;
