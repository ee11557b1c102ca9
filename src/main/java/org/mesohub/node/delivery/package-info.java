/** Deliveries: rows and reports that the leader sends to recipients outside the organisation. */
@NullMarked
package org.mesohub.node.delivery;

import org.jspecify.annotations.NullMarked;
