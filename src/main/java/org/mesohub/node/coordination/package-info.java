/**
 * Leader tracking and transfer, membership changes, member status and the repair schedule. See
 * {@link LeaderTracker} and {@link MembershipReconciler}.
 */
@NullMarked
package org.mesohub.node.coordination;

import org.jspecify.annotations.NullMarked;
