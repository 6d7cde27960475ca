package io.convoy.api.status;

import io.convoy.database.SandboxMode;
import io.quarkus.vertx.http.runtime.filters.Filters;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/** Marks every response of a sandbox, including errors and console pages, with a header. */
@Singleton
public class SandboxHeaderFilter {

    public static final String HEADER = "Convoy-Simulation";

    /** The filter runs before every filter that may end a request. */
    private static final int FILTER_PRIORITY = 2_000;

    void registerFilter(@Observes Filters filters, SandboxMode sandbox) {
        if (sandbox.isEnabled()) {
            filters.register(
                    context -> {
                        context.response().putHeader(HEADER, "true");
                        context.next();
                    },
                    FILTER_PRIORITY);
        }
    }
}
