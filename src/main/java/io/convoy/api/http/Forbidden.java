package io.convoy.api.http;

import io.convoy.identity.roles.Permission;

/** Thrown when an identified caller lacks a permission. The API answers with 403. */
public final class Forbidden extends RuntimeException {

    private final Permission missing;

    public Forbidden(Permission missing, String detail) {
        super(detail);
        this.missing = missing;
    }

    Permission missing() {
        return missing;
    }
}
