package io.convoy.migration.execution.notes;

import io.convoy.migration.plan.model.PlannedNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An operator's statement that a machine is gone for good. Convoy sends its provisioner no further order for it.
 *
 * @param addresses its address in the inventory and in the plan
 * @param brokerId its id, if it is a Kafka broker or controller
 */
public record LostNode(
        String name, List<String> addresses, Optional<Integer> brokerId, String reason, String by, Instant at) {

    private static final NoteKey<LostNode> KEY = new NoteKey<>("lost-node", LostNode.class);

    private static final NoteKey<BrokerReturn> RETURN_KEY = new NoteKey<>("returned-broker", BrokerReturn.class);

    /** The time from which a lost broker's id belongs to a running broker again. */
    record BrokerReturn(Instant at) {}

    public LostNode {
        addresses = List.copyOf(addresses);
    }

    /** Keeps the statements about earlier machines of the same name. */
    public void saveTo(RunNotes notes) {
        notes.put(notes.find(KEY.child(name)).isEmpty() ? KEY.child(name) : KEY.child(name + "@" + at), this);
    }

    public boolean isRecordedIn(RunNotes notes) {
        return streamInForce(notes).anyMatch(known -> known.name.equals(name) && known.brokerId.equals(brokerId));
    }

    /** Ends the effect of the earlier statements about this broker id. The evidence still lists their machines. */
    public static void recordReturn(RunNotes notes, int brokerId, Instant now) {
        notes.put(RETURN_KEY.child(brokerId), new BrokerReturn(now));
    }

    /** Leaves out the statements about brokers that have returned since. */
    public static Stream<LostNode> streamInForce(RunNotes notes) {
        return listIn(notes).stream().filter(lost -> lost.brokerId
                .flatMap(id -> notes.find(RETURN_KEY.child(id)))
                .map(returned -> lost.at.isAfter(returned.at()))
                .orElse(true));
    }

    public static List<LostNode> listIn(RunNotes notes) {
        return notes.findAll(KEY);
    }

    public static boolean isLostAddress(RunNotes notes, String address) {
        return streamInForce(notes).anyMatch(lost -> lost.addresses.contains(address));
    }

    /** Returns whether the node is lost, or runs on a lost machine, as a MirrorMaker worker may on a broker's. */
    public static boolean isLost(RunNotes notes, PlannedNode node) {
        return streamInForce(notes)
                .anyMatch(lost -> lost.name.equals(node.name())
                        ? !lost.isReplacedBy(node)
                        : node.address().filter(lost.addresses::contains).isPresent());
    }

    /** A broker that replaces a lost one at its address inherits its name, but has another id. */
    private boolean isReplacedBy(PlannedNode namesake) {
        return brokerId.isPresent() && namesake.number().isPresent() && !brokerId.equals(namesake.number());
    }

    public static List<Integer> listBrokerIds(RunNotes notes) {
        return streamInForce(notes).flatMap(lost -> lost.brokerId.stream()).toList();
    }
}
