package io.convoy.cassandra.model;

/**
 * One client connection of one node ({@code system_views.clients}).
 *
 * @param node the node that it is connected to
 * @param application the name that the client has given itself; empty if it has given none
 * @param requests requests it has made on this connection
 * @param superuser whether its role is a superuser, whom guardrails do not bind
 */
public record ClientConnection(
        String node,
        String client,
        int port,
        String username,
        String driver,
        String application,
        long requests,
        boolean superuser) {

    public String name() {
        return ClientName.of(username, driver, application);
    }
}
