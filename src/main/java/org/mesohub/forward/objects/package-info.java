/** Finds and reads objects in other clusters. See {@link FederatedObjects}. */
@NullMarked
package org.mesohub.forward.objects;

import org.jspecify.annotations.NullMarked;
