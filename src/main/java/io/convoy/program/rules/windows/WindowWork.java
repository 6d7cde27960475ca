package io.convoy.program.rules.windows;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/** What a {@link Window} allows. */
public enum WindowWork {
    @JsonProperty("all")
    ALL,
    /** Copies, file checks and passes, but nothing that moves clients or leaders. */
    @JsonProperty("copy")
    COPY;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
