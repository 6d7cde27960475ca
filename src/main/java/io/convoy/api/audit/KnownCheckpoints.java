package io.convoy.api.audit;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checkpoints of the audit log, each a line as it was signed. */
record KnownCheckpoints(
        @JsonSetter(contentNulls = Nulls.FAIL) @Nullable List<String> checkpoints) {}
