package io.convoy.simulation.search;

/** Something that the servers show, and that the person on call must not be told is absent. */
public record Harm(String description, boolean affectsClients, boolean affectsData) {

    public static Harm toClients(String description) {
        return new Harm(description, true, false);
    }

    /** Fewer servers answer the clients, and new writes get fewer copies. */
    public static Harm toServers(String description) {
        return new Harm(description, true, true);
    }
}
