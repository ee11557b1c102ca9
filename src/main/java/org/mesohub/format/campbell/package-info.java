/** What the names and headers of Campbell Scientific's logger tables mean. */
@NullMarked
package org.mesohub.format.campbell;

import org.jspecify.annotations.NullMarked;
