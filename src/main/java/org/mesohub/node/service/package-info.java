/** {@link LocalNode}, the {@code NodeApi} of one cluster, over its write and read paths. */
@NullMarked
package org.mesohub.node.service;

import org.jspecify.annotations.NullMarked;
