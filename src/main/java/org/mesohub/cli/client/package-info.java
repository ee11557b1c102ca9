/** The commands' gRPC client: streams, timeouts and retries. See {@link NodeClient}. */
@NullMarked
package org.mesohub.cli.client;

import org.jspecify.annotations.NullMarked;
