/** Admission control: fair queues ({@link Turns}), quotas ({@link Shares}) and memory budgets. */
@NullMarked
package org.mesohub.api.admission;

import org.jspecify.annotations.NullMarked;
