package io.convoy.cassandra.model;

import java.time.Duration;

/**
 * The timeouts for requests to a Cassandra node.
 *
 * @param connect the timeout for establishing a connection
 * @param response the timeout for the response to one request
 * @param schemaChange the timeout for a schema change, including the wait for schema agreement
 */
public record Patience(Duration connect, Duration answer, Duration schemaChange) {

    public static final Patience USUAL =
            new Patience(Duration.ofSeconds(3), Duration.ofSeconds(5), Duration.ofSeconds(30));
}
