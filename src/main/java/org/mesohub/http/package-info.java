/** Plain HTTP on the public port: data, health and metrics. See {@link HttpVerticle}. */
@NullMarked
package org.mesohub.http;

import org.jspecify.annotations.NullMarked;
