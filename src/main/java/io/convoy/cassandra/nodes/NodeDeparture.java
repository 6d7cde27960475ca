package io.convoy.cassandra.nodes;

import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.link.StorageService;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.execution.run.StepMemory;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Removes one node from the ring: by decommission if it is up, or by {@code removenode} if it is down. Both operations
 * continue in the cluster if Convoy crashes, and their progress is recovered from the state that the nodes report.
 */
final class NodeDeparture {

    // The error of a node that has not yet learned that the previous node has left. It resolves itself.
    private static final String MOVING = "data is currently moving";

    // The error of a 4.1 node that is asked to decommission again while its decommission is running.
    private static final String STILL_LEAVING = "still decommissioning";

    private final Map<String, Future<Optional<String>>> asked = new ConcurrentHashMap<>();

    /**
     * The progress of a node's departure from the ring.
     *
     * @param hasFailed whether the departure has ended without success
     */
    record State(boolean gone, boolean failed, String words) {
        static State gone(String words) {
            return new State(true, false, words);
        }

        static State underway(String words) {
            return new State(false, false, words);
        }

        static State failed(String words) {
            return new State(false, true, words);
        }
    }

    /**
     * Reads the node's state and starts its departure if none is running.
     *
     * @param memory the record of the last attempt; a failed attempt is started again
     */
    State advance(ClusterConnections link, String address, boolean force, StepMemory<Leaving> memory) {
        boolean retry = !memory.get().equals(Optional.of(new Leaving(address, false)));
        State state = advance(link, address, force, retry);
        memory.set(new Leaving(address, state.failed()));
        return state;
    }

    /**
     * Polls the departure without a step memory.
     *
     * @param retry whether a failed departure is started again
     */
    State advance(ClusterConnections link, String address, boolean force, boolean retry) {
        CqlNode node = link.anyCql();
        Ring ring = Ring.of(link, node);
        Optional<String> witness = witness(link, ring, address);
        if (witness.isEmpty()) {
            return State.underway("no other node answers, so Convoy cannot tell whether " + address + " has left");
        }
        StorageService other = link.jmx(witness.get());
        Optional<String> mode = mode(link, address);
        if (!other.tokenToEndpoint().containsValue(address)
                && ring.find(address).isEmpty()) {
            return left(address, mode);
        }
        if (mode.equals(Optional.of("LEAVING"))
                && ring.find(address)
                        .filter(peer -> peer.version().startsWith("4."))
                        .isPresent()) {
            return resume(address, retry, () -> link.jmx(address).beginDecommission(force));
        }
        if (mode.isPresent()) {
            return decommission(link.jmx(address), mode.get(), force, retry);
        }
        if (other.liveNodes().contains(address)) {
            return State.underway(address + " is up for " + witness.get() + " but its JMX does not answer");
        }
        return remove(other, address, ring);
    }

    private static State left(String address, Optional<String> mode) {
        return mode.filter(now -> now.equals("LEAVING"))
                .map(now -> State.underway(address + " is no longer a member and is finishing"))
                .orElseGet(() -> State.gone(address + " is no longer a member of the ring, its process "
                        + mode.map(now -> "says " + now).orElse("does not answer")));
    }

    private State decommission(StorageService node, String mode, boolean force, boolean retry) {
        String address = node.address();
        return switch (mode) {
            case "LEAVING" -> State.underway(address + " is leaving: " + leaving(address));
            case "DECOMMISSIONED" -> State.underway(address + " is decommissioned, but its peers do not know it yet");
            case "DECOMMISSION_FAILED" ->
                retry
                        ? begin(address, node.beginDecommission(force), "its decommission was started again")
                        : State.failed("Decommission of " + address + " failed: "
                                + answer(address).orElse("see its log"));
            case "NORMAL" -> normal(node, force, retry);
            default -> State.underway(address + " is " + mode + "; it can leave when it is NORMAL");
        };
    }

    /**
     * Handles a LEAVING node before 5.0, which stays in that mode when its decommission fails. Only a new request
     * distinguishes a failed decommission from a running one.
     */
    State resume(String address, boolean retry, Supplier<Future<Optional<String>>> decommission) {
        if (isUnanswered(address)) {
            return State.underway(address + " is leaving: " + leaving(address));
        }
        return answer(address)
                .filter(why -> !retry && !isTransient(why))
                .map(why -> State.failed("Decommission of " + address + " failed: " + why))
                .orElseGet(() -> begin(address, decommission.get(), "it is leaving, and was asked to continue"));
    }

    private static boolean isTransient(String objection) {
        return objection.contains(MOVING) || objection.contains(STILL_LEAVING);
    }

    private State normal(StorageService node, boolean force, boolean retry) {
        String address = node.address();
        if (isUnanswered(address)) {
            return State.underway(address + " was asked to leave");
        }
        Set<String> moving = node.movements();
        moving.remove(address);
        if (!moving.isEmpty()) {
            return State.underway(address + " waits until it has seen the end of the movement of " + moving);
        }
        return answer(address)
                .filter(why -> !retry && !why.contains(MOVING))
                .map(why -> State.failed(address + " refused to be decommissioned: " + why))
                .orElseGet(() -> begin(address, node.beginDecommission(force), "its decommission was started"));
    }

    private State remove(StorageService other, String address, Ring ring) {
        String status = readRemovalStatus(other);
        if (isUnanswered(address) || !status.startsWith("No token removals")) {
            return State.underway(address + " is down and is being removed: " + status);
        }
        Optional<String> why = answer(address);
        if (why.isPresent()) {
            asked.remove(address);
            return State.failed("Removal of " + address + " was refused by " + other.address() + ": " + why.get());
        }
        String hostId = ring.find(address).map(Peer::hostId).orElseGet(() -> other.endpointToHostId()
                .get(address));
        return begin(
                address, other.beginRemoveNode(hostId), "it is down; its removal was started by " + other.address());
    }

    /**
     * Reads the status of a node removal. Cassandra throws between dropping the removed node's tokens and clearing its
     * record of the removal, so that error is treated as progress.
     */
    private static String readRemovalStatus(StorageService node) {
        try {
            return node.removalStatus();
        } catch (NodeRefusedException e) {
            if (Stream.iterate((Throwable) e, Objects::nonNull, Throwable::getCause)
                    .anyMatch(NoSuchElementException.class::isInstance)) {
                return "its tokens have just been dropped";
            }
            throw e;
        }
    }

    private State begin(String address, Future<Optional<String>> answer, String words) {
        asked.put(address, answer);
        // The wait is short, because most rejections arrive immediately.
        return answer(address, 500)
                .filter(why -> !isTransient(why))
                .map(why -> State.failed(address + ": " + words + " and refused: " + why))
                .orElseGet(() -> State.underway(address + ": " + words));
    }

    private String leaving(String address) {
        return isUnanswered(address) ? "started by this Convoy" : "started earlier";
    }

    private boolean isUnanswered(String address) {
        Future<Optional<String>> answer = asked.get(address);
        return answer != null && !answer.isDone();
    }

    private Optional<String> answer(String address) {
        return answer(address, 0);
    }

    private Optional<String> answer(String address, long millis) {
        Future<Optional<String>> answer = asked.get(address);
        if (answer == null) {
            return Optional.empty();
        }
        try {
            return answer.get(millis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Optional<String> mode(ClusterConnections link, String address) {
        try {
            return Optional.of(link.jmx(address).operationMode());
        } catch (UnreachableException e) {
            return Optional.empty();
        }
    }

    /** Returns another member in mode NORMAL, which can report on the leaving node. */
    private static Optional<String> witness(ClusterConnections link, Ring ring, String address) {
        List<String> others = ring.addresses().stream()
                .filter(other -> !other.equals(address))
                .toList();
        return others.stream()
                .filter(other -> mode(link, other).filter("NORMAL"::equals).isPresent())
                .findFirst();
    }
}
