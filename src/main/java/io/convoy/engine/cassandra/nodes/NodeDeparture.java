package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeCapabilities;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.run.StepMemory;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Removes one node from the ring: by decommission if it is up, or by {@code removenode} if it is down. Both operations
 * continue in the cluster if Convoy crashes, and their progress is recovered from the state that the nodes report.
 */
final class NodeDeparture {

    // Part of Cassandra's error when a node is asked to decommission before it has learned that the previously
    // decommissioned node has left. The condition is transient.
    private static final String DATA_MOVING_ERROR = "data is currently moving";

    // Part of the error with which a Cassandra 4.1 node rejects a second decommission request while the first is still
    // running.
    private static final String STILL_DECOMMISSIONING_ERROR = "still decommissioning";

    /**
     * The latest decommission or removenode call that this process made for each node. A finished future holds the
     * node's error message, if any.
     */
    private final Map<String, Future<Optional<String>>> callsByAddress = new ConcurrentHashMap<>();

    /**
     * The progress of a node's departure from the ring.
     *
     * @param hasFailed whether the departure has ended without success
     */
    record DepartureState(boolean hasLeft, boolean hasFailed, String description) {
        static DepartureState finished(String description) {
            return new DepartureState(true, false, description);
        }

        static DepartureState inProgress(String description) {
            return new DepartureState(false, false, description);
        }

        static DepartureState failure(String description) {
            return new DepartureState(false, true, description);
        }
    }

    /**
     * Reads the node's state and starts its decommission or removal if none is running.
     *
     * @param memory the last attempt, as stored between polls; if it failed, the operation is started again
     */
    DepartureState pollDeparture(
            ClusterConnections clusterConnections,
            Deletable.RingMember member,
            boolean force,
            StepMemory<DepartureAttempt> memory,
            DeletionProof proof) {
        String address = member.address();
        boolean retry = !memory.get().equals(Optional.of(new DepartureAttempt(address, false)));
        DepartureState state = pollDeparture(clusterConnections, member, force, retry, proof);
        memory.set(new DepartureAttempt(address, state.hasFailed()));
        return state;
    }

    /**
     * Checks whether the node has left the ring, and starts its decommission or removal if none is running. This
     * overload stores nothing between polls.
     *
     * @param retry whether an operation that has failed is started again
     */
    private DepartureState pollDeparture(
            ClusterConnections clusterConnections,
            Deletable.RingMember member,
            boolean force,
            boolean retry,
            DeletionProof proof) {
        String address = member.address();
        CqlNode node = clusterConnections.connectToAnyNode();
        Ring ring = Ring.of(clusterConnections, node);
        Optional<String> observerAddress = findObserver(clusterConnections, ring, address);
        if (observerAddress.isEmpty()) {
            return DepartureState.inProgress(
                    "no other node answers, so Convoy cannot tell whether " + address + " has left");
        }
        StorageService observer = clusterConnections.storageService(observerAddress.get());
        Optional<String> mode = readMode(clusterConnections, address);
        if (!observer.tokenToEndpoint().containsValue(address)
                && ring.findPeer(address).isEmpty()) {
            return describeRemovedNode(address, mode);
        }
        if (mode.isPresent()) {
            NodeCapabilities capabilities = clusterConnections.capabilities(address);
            return advanceDecommission(
                    clusterConnections.storageService(address),
                    capabilities,
                    mode.get(),
                    () -> capabilities.startDecommission(force, member.datacenter(), proof),
                    retry);
        }
        List<String> liveNodes = observer.liveNodes();
        if (liveNodes.isEmpty()) {
            return DepartureState.inProgress(
                    observer.address() + " lists no live node, so Convoy cannot tell whether " + address + " is down");
        }
        if (liveNodes.contains(address)) {
            return DepartureState.inProgress(
                    address + " is up for " + observerAddress.get() + " but its JMX does not answer");
        }
        return advanceRemoval(clusterConnections, observer, member, ring, proof);
    }

    /** Starts or follows {@code removenode} on the observer. It never decommissions, even if the node answers again. */
    DepartureState pollRemoval(
            ClusterConnections clusterConnections,
            Deletable.RingMember member,
            String observerAddress,
            DeletionProof proof) {
        String address = member.address();
        StorageService observer = clusterConnections.storageService(observerAddress);
        return observer.tokenToEndpoint().containsValue(address)
                ? advanceRemoval(clusterConnections, observer, member, Ring.of(clusterConnections), proof)
                : describeRemovedNode(address, Optional.empty());
    }

    private static DepartureState describeRemovedNode(String address, Optional<String> mode) {
        return mode.filter(currentMode -> currentMode.equals("LEAVING"))
                .map(currentMode -> DepartureState.inProgress(address + " is no longer a member and is finishing"))
                .orElseGet(() -> DepartureState.finished(address + " is no longer a member of the ring, its process "
                        + mode.map(currentMode -> "says " + currentMode).orElse("does not answer")));
    }

    private DepartureState advanceDecommission(
            StorageService node,
            NodeCapabilities capabilities,
            String mode,
            Supplier<Future<Optional<String>>> starter,
            boolean retry) {
        String address = node.address();
        return switch (mode) {
            case "LEAVING" -> followDecommission(address, capabilities, retry, starter);
            case "DECOMMISSIONED" ->
                DepartureState.inProgress(address + " is decommissioned, but its peers do not know it yet");
            case "DECOMMISSION_FAILED" ->
                retry
                        ? trackOperation(address, starter.get(), "its decommission was started again")
                        : DepartureState.failure("Decommission of " + address + " failed: "
                                + findCallError(address).orElse("see its log"));
            case "NORMAL" -> startDecommissionIfReady(node, starter, retry);
            default -> DepartureState.inProgress(address + " is " + mode + "; it can leave when it is NORMAL");
        };
    }

    private DepartureState followDecommission(
            String address, NodeCapabilities node, boolean retry, Supplier<Future<Optional<String>>> starter) {
        String progress = address + " is leaving: " + describeInitiator(address);
        if (node.has(NodeFeature.FAILED_DECOMMISSION_MODE)) {
            return DepartureState.inProgress(progress);
        }
        // A node that would run two decommissions at once is asked again only if the first is known to have failed.
        return node.has(NodeFeature.EXCLUSIVE_DECOMMISSION)
                        || findCallError(address).isPresent()
                ? resumeDecommission(address, retry, starter)
                : DepartureState.inProgress(progress
                        + ". If its log shows that the decommission has failed, run 'nodetool decommission' on it");
    }

    /**
     * Handles a node in mode LEAVING on Cassandra before 5.0, where a node stays in that mode even if its decommission
     * has failed. The decommission is requested again, because only the response distinguishes a failed one from a
     * running one.
     */
    DepartureState resumeDecommission(
            String address, boolean retry, Supplier<Future<Optional<String>>> decommissionStarter) {
        if (isCallPending(address)) {
            return DepartureState.inProgress(address + " is leaving: " + describeInitiator(address));
        }
        return findCallError(address)
                .filter(error -> !retry && !isTransient(error))
                .map(error -> DepartureState.failure("Decommission of " + address + " failed: " + error))
                .orElseGet(() ->
                        trackOperation(address, decommissionStarter.get(), "it is leaving, and was asked to continue"));
    }

    private static boolean isTransient(String error) {
        return error.contains(DATA_MOVING_ERROR) || error.contains(STILL_DECOMMISSIONING_ERROR);
    }

    private DepartureState startDecommissionIfReady(
            StorageService node, Supplier<Future<Optional<String>>> starter, boolean retry) {
        String address = node.address();
        if (isCallPending(address)) {
            return DepartureState.inProgress(address + " was asked to leave");
        }
        Set<String> nodesInTransition = node.listNodesInTransition();
        nodesInTransition.remove(address);
        if (!nodesInTransition.isEmpty()) {
            return DepartureState.inProgress(
                    address + " waits until it has seen the end of the movement of " + nodesInTransition);
        }
        return findCallError(address)
                .filter(error -> !retry && !error.contains(DATA_MOVING_ERROR))
                .map(error -> DepartureState.failure(address + " refused to be decommissioned: " + error))
                .orElseGet(() -> trackOperation(address, starter.get(), "its decommission was started"));
    }

    private DepartureState advanceRemoval(
            ClusterConnections clusterConnections,
            StorageService observer,
            Deletable.RingMember member,
            Ring ring,
            DeletionProof proof) {
        String address = member.address();
        String status = readRemovalStatus(observer);
        if (isCallPending(address) || !status.startsWith("No token removals")) {
            return DepartureState.inProgress(address + " is down and is being removed: " + status);
        }
        Optional<String> error = findCallError(address);
        if (error.isPresent()) {
            callsByAddress.remove(address);
            return DepartureState.failure(
                    "Removal of " + address + " was refused by " + observer.address() + ": " + error.get());
        }
        // Cassandra would wait without end for that node's confirmation. The views differ when a node's former address
        // returns from gossip, which happens on each node at another time.
        Optional<String> uninformed = observer.liveNodes().stream()
                .filter(other -> ring.findPeer(other).isPresent() && lacksMember(clusterConnections, other, address))
                .findFirst();
        if (uninformed.isPresent() && observer.tokenToEndpoint().containsValue(address)) {
            return DepartureState.inProgress(
                    address + " is down. Its removal waits until " + uninformed.get() + " lists it as a member too");
        }
        String hostId = ring.findPeer(address).map(Peer::hostId).orElseGet(() -> observer.endpointToHostId()
                .get(address));
        return trackOperation(
                address,
                observer.startRemoveNode(member, hostId, proof),
                "it is down; its removal was started by " + observer.address());
    }

    private static boolean lacksMember(ClusterConnections clusterConnections, String node, String member) {
        try {
            return !clusterConnections.storageService(node).tokenToEndpoint().containsValue(member);
        } catch (UnreachableException e) {
            return false;
        }
    }

    /**
     * Reads the status of a running {@code removenode}. Cassandra throws NoSuchElementException if it is asked after
     * dropping the removed node's tokens but before clearing its record of the removal, so that error is treated as
     * progress.
     */
    private static String readRemovalStatus(StorageService node) {
        try {
            return node.removalStatus();
        } catch (NodeRefusedException e) {
            if (ExceptionUtils.stream(e).anyMatch(NoSuchElementException.class::isInstance)) {
                return "its tokens have just been dropped";
            }
            throw e;
        }
    }

    private DepartureState trackOperation(String address, Future<Optional<String>> call, String description) {
        callsByAddress.put(address, call);
        // If Cassandra rejects a decommission or removenode call, it usually does so at once. Waiting 500 ms for an
        // error is therefore enough.
        return findCallError(address, 500)
                .filter(error -> !isTransient(error))
                .map(error -> DepartureState.failure(address + ": " + description + " and refused: " + error))
                .orElseGet(() -> DepartureState.inProgress(address + ": " + description));
    }

    private String describeInitiator(String address) {
        return isCallPending(address) ? "started by this Convoy" : "started earlier";
    }

    private boolean isCallPending(String address) {
        Future<Optional<String>> call = callsByAddress.get(address);
        return call != null && !call.isDone();
    }

    private Optional<String> findCallError(String address) {
        return findCallError(address, 0);
    }

    private Optional<String> findCallError(String address, long timeoutMillis) {
        Future<Optional<String>> call = callsByAddress.get(address);
        if (call == null) {
            return Optional.empty();
        }
        try {
            return call.get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static Optional<String> readMode(ClusterConnections clusterConnections, String address) {
        try {
            return Optional.of(clusterConnections.storageService(address).operationMode());
        } catch (UnreachableException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns a ring member in mode NORMAL other than the leaving node, so that it can be asked for that node's state.
     */
    private static Optional<String> findObserver(ClusterConnections clusterConnections, Ring ring, String address) {
        List<String> otherAddresses = ring.addresses().stream()
                .filter(otherAddress -> !otherAddress.equals(address))
                .toList();
        return otherAddresses.stream()
                .filter(otherAddress -> readMode(clusterConnections, otherAddress)
                        .filter("NORMAL"::equals)
                        .isPresent())
                .findFirst();
    }
}
