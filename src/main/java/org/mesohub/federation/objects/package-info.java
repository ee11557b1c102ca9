/** Finds and reads objects in other clusters. See {@link FederatedObjects}. */
@NullMarked
package org.mesohub.federation.objects;

import org.jspecify.annotations.NullMarked;
