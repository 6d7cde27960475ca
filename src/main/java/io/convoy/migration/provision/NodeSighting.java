package io.convoy.migration.provision;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedNode;
import java.util.List;
import java.util.Optional;

/**
 * What a deleting step last found at a node's address. It is stored in the run's notes, because a node cannot be
 * identified any more once its deletion has begun.
 *
 * @param addresses the IP addresses to which the node's address resolved, in order
 * @param id the id with which the node was identified, if it had one
 */
public record NodeSighting(List<String> addresses, Verdict verdict, Optional<String> id) {

    private static final NoteKey<NodeSighting> KEY = new NoteKey<>("identity", NodeSighting.class);

    /** The result of the attempt to identify the node. */
    public enum Verdict {
        /** The server identified itself as the node. */
        CONFIRMED,
        /** The server identified itself as another one. */
        FOREIGN,
        /** No server ran, and the machine could not be that of a member that stays. */
        NOT_RUNNING
    }

    public NodeSighting {
        addresses = List.copyOf(addresses);
    }

    public static Optional<NodeSighting> find(StepContext context, PlannedNode node) {
        return context.notes().find(noteKey(context, node));
    }

    void save(StepContext context, PlannedNode node) {
        context.notes().put(noteKey(context, node), this);
    }

    private static NoteKey<NodeSighting> noteKey(StepContext context, PlannedNode node) {
        return KEY.child(context.step(), node.name());
    }
}
