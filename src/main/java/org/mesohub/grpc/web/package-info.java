/** Transcodes gRPC-Web calls, JSON calls and file uploads. See {@link CallTranscoder}. */
@NullMarked
package org.mesohub.grpc.web;

import org.jspecify.annotations.NullMarked;
