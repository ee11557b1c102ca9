/** Evaluates the alert rules and delivers their messages. */
@NullMarked
package org.mesohub.query.alerts;

import org.jspecify.annotations.NullMarked;
