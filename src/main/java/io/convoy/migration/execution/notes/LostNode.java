package io.convoy.migration.execution.notes;

import io.convoy.migration.plan.model.PlannedNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An operator's statement that a machine is gone for good. Convoy sends its provisioner no further order for it.
 *
 * @param addresses its address in the inventory and in the plan
 * @param brokerId its id, if it is a Kafka broker or controller
 */
public record LostNode(
        String name, List<String> addresses, Optional<Integer> brokerId, String reason, String by, Instant at) {

    private static final NoteKey<LostNode> KEY = new NoteKey<>("lost-node", LostNode.class);

    public LostNode {
        addresses = List.copyOf(addresses);
    }

    public void saveTo(RunNotes notes) {
        notes.put(KEY.child(name), this);
    }

    public static List<LostNode> listIn(RunNotes notes) {
        return notes.findAll(KEY);
    }

    public static boolean isLostAddress(RunNotes notes, String address) {
        return listIn(notes).stream().anyMatch(lost -> lost.addresses.contains(address));
    }

    /** Returns whether the node is lost, or runs on a lost machine, as a MirrorMaker worker may on a broker's. */
    public static boolean isLost(RunNotes notes, PlannedNode node) {
        return listIn(notes).stream()
                .anyMatch(lost -> lost.name.equals(node.name())
                        ? !lost.isReplacedBy(node)
                        : node.address().filter(lost.addresses::contains).isPresent());
    }

    /** A broker that replaces a lost one at its address inherits its name, but has another id. */
    private boolean isReplacedBy(PlannedNode namesake) {
        return brokerId.isPresent() && namesake.number().isPresent() && !brokerId.equals(namesake.number());
    }

    public static List<Integer> listBrokerIds(RunNotes notes) {
        return listIn(notes).stream().flatMap(lost -> lost.brokerId.stream()).toList();
    }
}
