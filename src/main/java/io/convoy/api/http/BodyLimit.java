package io.convoy.api.http;

import io.convoy.api.http.RequestGate.Objection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Limits the size of request bodies. Most bodies hold a reason, comment or answer, which ends up in the audit log and
 * in every listing of it. Only documents and bulk forms may be as large as {@code quarkus.http.limits.max-body-size}
 * allows.
 */
final class BodyLimit {

    static final int MOST_BYTES = 16 * 1024;

    /** The size above which a body counts as large. An inventory of this size has a few thousand clusters. */
    private static final int LARGE = 1024 * 1024;

    private static final List<String> DOCUMENTS = List.of(
            "/api/v1/inventory/imports", "/api/v1/program", "/ui/program/change", "/ui/settings/import", "/ui/bulk");

    private BodyLimit() {}

    /**
     * Returns the rejection for a body that is too large or of unknown size, or empty if the body may be read.
     *
     * @param contentLength the {@code Content-Length} header, if present
     * @param transferEncoding the {@code Transfer-Encoding} header, if present
     */
    static Optional<Objection> objection(String path, @Nullable String length, @Nullable String encoding) {
        if (DOCUMENTS.stream().anyMatch(path::startsWith)) {
            return Optional.empty();
        }
        if (encoding != null) {
            return Optional.of(new Objection(
                    411, "Length Required", "Send the header Content-Length: only documents may come in pieces"));
        }
        return length == null || isShort(length)
                ? Optional.empty()
                : Optional.of(new Objection(
                        413,
                        "Content Too Large",
                        "The body has " + length + " bytes; at most " + MOST_BYTES + " are read"));
    }

    /** Returns whether the body may need so much memory that only one such body is read at a time. */
    static boolean isLarge(@Nullable String length, @Nullable String encoding) {
        return encoding != null || (length != null && !isShort(length, LARGE));
    }

    private static boolean isShort(String length) {
        return isShort(length, MOST_BYTES);
    }

    private static boolean isShort(String length, int most) {
        // The HTTP server has already rejected lengths that are not numbers.
        return length.length() < 10 && Integer.parseInt(length) <= most;
    }
}
