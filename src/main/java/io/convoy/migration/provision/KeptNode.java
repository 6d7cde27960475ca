package io.convoy.migration.provision;

import io.convoy.common.base.Texts;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedNode;
import java.util.List;
import java.util.Optional;

/**
 * A run's note of an old node that it has stopped with its data.
 *
 * @param address the address in the plan, or else the one that the provisioner reported; empty if neither has one
 * @param ipAddresses the addresses to which it resolved then
 */
record KeptNode(Optional<String> address, List<String> ipAddresses) {

    private static final NoteKey<KeptNode> KEY = new NoteKey<>("kept-node", KeptNode.class);

    /** Stores the node with the addresses at which {@link NodeIdentityCheck} has just checked it. */
    static void save(StepContext context, PlannedNode node, ProvisionState.Stopped state) {
        context.notes()
                .put(
                        KEY.child(node.name()),
                        new KeptNode(
                                node.address().or(() -> Texts.findNonBlank(state.address())),
                                NodeSighting.find(context, node)
                                        .map(NodeSighting::addresses)
                                        .orElse(List.of())));
    }

    static Optional<KeptNode> find(RunNotes notes, PlannedNode node) {
        return notes.find(KEY.child(node.name()));
    }
}
