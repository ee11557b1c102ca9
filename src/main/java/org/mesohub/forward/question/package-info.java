/**
 * Sends questions to the owners of partners' networks. {@link PeerOwners} decides who is asked, and
 * {@link OwnerCall} asks one peer and validates its results.
 */
@NullMarked
package org.mesohub.forward.question;

import org.jspecify.annotations.NullMarked;
