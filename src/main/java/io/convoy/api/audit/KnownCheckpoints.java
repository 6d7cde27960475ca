package io.convoy.api.audit;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request body with checkpoints to verify the audit log against. Each element is one signed checkpoint line. */
record KnownCheckpoints(
        @JsonSetter(contentNulls = Nulls.FAIL) @Nullable List<String> checkpoints) {}
