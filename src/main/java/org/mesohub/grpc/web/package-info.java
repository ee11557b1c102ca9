/** Transcodes gRPC-Web calls, JSON calls and file uploads. */
@NullMarked
package org.mesohub.grpc.web;

import org.jspecify.annotations.NullMarked;
