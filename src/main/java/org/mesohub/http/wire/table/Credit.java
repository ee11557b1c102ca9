package org.mesohub.http.wire.table;

import java.util.List;
import org.mesohub.storage.scan.AnswerSources;

/** The sources of a stored row of a network. */
public record Credit(String network, List<AnswerSources.Source> sources) {}
