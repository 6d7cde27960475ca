package io.convoy.api.http;

import io.convoy.base.Refusal;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Over which version a document is written: {@code If-Match} with its ETag, or {@code If-None-Match: *} for the first one. */
public record Preconditions(
        @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
        @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {

    public static EntityTag tag(long version) {
        return new EntityTag(String.valueOf(version));
    }

    /**
     * The version that is to be replaced, 0 for none; empty if the caller names none and need not.
     *
     * @param present the one that stands
     */
    public Optional<Long> over(long present, boolean isRequired) {
        if (ifMatch != null) {
            boolean matches = present > 0
                    && Arrays.stream(ifMatch.split(","))
                            .map(String::strip)
                            .anyMatch(tag -> tag.equals("*") || tag.equals('"' + String.valueOf(present) + '"'));
            return Optional.of(matches ? present : -1);
        }
        Optional<Long> first = Optional.ofNullable(ifNoneMatch)
                .filter(tag -> tag.strip().equals("*"))
                .map(tag -> 0L);
        if (first.isEmpty() && isRequired) {
            throw Refusal.unconditional(
                    "Say which version is replaced: If-Match with the ETag that GET has answered, or If-None-Match: * for the first one");
        }
        return first;
    }
}
