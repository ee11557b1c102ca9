/**
 * The climate report of a station. {@link ReportRequest} names the one read that it needs, {@link
 * Report#of} computes it from the result, and {@link ReportHtml} or {@link ReportXlsx} renders it.
 */
@NullMarked
package org.mesohub.web.report;

import org.jspecify.annotations.NullMarked;
