/** Evaluates the alert rules and delivers their messages. */
@NullMarked
package org.mesohub.alerts;

import org.jspecify.annotations.NullMarked;
