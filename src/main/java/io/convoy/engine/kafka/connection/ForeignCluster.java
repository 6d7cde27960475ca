package io.convoy.engine.kafka.connection;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Optional;

/**
 * A server that answers at a target's address and is not known to belong to the cluster that the plan expects there. It
 * is stored with a run, so that a rollback leaves the server alone even if it has stopped answering by then.
 *
 * @param clusterId its cluster id; empty if Convoy could not read one
 * @param description what answers where, as a sentence without its full stop
 */
public record ForeignCluster(Optional<String> clusterId, String description) {

    private static final NoteKey<ForeignCluster> KEY = new NoteKey<>("kafka/foreign-cluster", ForeignCluster.class);

    public static ForeignCluster withId(String address, String clusterId, String plannedId) {
        return new ForeignCluster(
                Optional.of(clusterId),
                "The Kafka cluster " + clusterId + " answers at " + address + ", where the plan expects " + plannedId);
    }

    public static Optional<ForeignCluster> find(RunNotes notes) {
        return notes.find(KEY);
    }

    public void recordIn(RunNotes notes) {
        notes.put(KEY, this);
    }

    public static void removeFrom(RunNotes notes) {
        notes.remove(KEY);
    }

    /** Returns the message of a step that is blocked by this server. */
    public String describeObstacle() {
        return description
                + ". Convoy writes nothing to it, and a rollback leaves it as it is. Import"
                + " addresses at which no cluster runs, and approve the amendment; once the brokers are provisioned, roll back first. New brokers must be formatted with the cluster id in their"
                + " orders";
    }
}
