/**
 * Sends questions to the owners of partners' networks. {@link PeerOwners} decides who is asked, and
 * {@link OwnerCall} asks one peer and validates its results.
 */
@NullMarked
package org.mesohub.federation.question;

import org.jspecify.annotations.NullMarked;
