/** Web addresses, and the proxies that lead to them. */
@NullMarked
package org.mesohub.support.net;

import org.jspecify.annotations.NullMarked;
