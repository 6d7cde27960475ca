package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.ProvisionerSelector;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Keeps verifying that no data would be lost while all brokers of a cluster are being deleted. The caller supplies this
 * safety check, called the <em>proof</em>. The difficulty is that the cluster becomes unreadable as its brokers stop,
 * so at some point the proof can no longer be run.
 *
 * <ol>
 * <li>The first successful proof is stored together with the running nodes, one poll before the step may act.
 * <li>Every later poll repeats the proof, also while an operator stops the nodes by hand. A proof that finds a problem
 * discards the stored one.
 * <li>An unreadable cluster is tolerated only if a proof is stored and a node that was running then has since stopped.
 * </ol>
 *
 * @param provisioners selects the provisioner, which manages the cluster's machines and reports whether each node runs
 */
record ClusterTeardownCheck(ProvisionerSelector provisioners) {

    private static final NoteKey<StoredProof> KEY =
            new NoteKey<>("kafka/teardown", StoredProof.class).holdingProof(StoredProof::at);
    private static final Duration IMMEDIATE_RECHECK = Duration.ofMillis(100);

    /**
     * How long a passed data-loss check stays valid if there is no record that the step then began to stop nodes. A
     * crash can lose that record, so a node that stops within this time is assumed to have been stopped by the step.
     * The time is long enough for another Convoy instance to take over.
     */
    private static final Duration UNUSED_PROOF_LIFETIME = Duration.ofMinutes(10);

    /**
     * A record of the latest passed check that deleting the cluster loses no data.
     *
     * @param runningNodes the nodes that were running before the step began to stop them
     * @param wasUsed whether the step has since been allowed to stop nodes
     */
    record StoredProof(List<String> runningNodes, Instant at, boolean wasUsed) {}

    /**
     * Runs the given data-loss check ({@code proof}) for a step that deletes a whole cluster. Returns the outcome that
     * holds the step back, or empty if the step may stop and delete nodes.
     *
     * @param mayHoldData whether the brokers were ever seen to form a cluster; if not, they may be deleted even when
     *     they are unreachable
     */
    Optional<Outcome> check(
            RetireNodes step, boolean mayHoldData, StepContext context, Supplier<Optional<Outcome>> proof) {
        Map<String, ProvisionState> states = readStates(step, context);
        if (areAllAbsent(states)) {
            return Optional.empty();
        }
        List<String> runningNodeNames = states.entrySet().stream()
                .filter(node -> !isDown(node.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        NoteKey<StoredProof> key = KEY.child(step.datacenter());
        Optional<StoredProof> stored = context.notes().find(key);
        Optional<StoredProof> proofInUse = stored.filter(
                        storedProof -> !runningNodeNames.containsAll(storedProof.runningNodes()))
                .filter(storedProof -> storedProof.wasUsed()
                        || hasMarkedNode(step, states, context)
                        || context.now().isBefore(storedProof.at().plus(UNUSED_PROOF_LIFETIME)));
        proofInUse.ifPresent(storedProof ->
                context.notes().put(key, new StoredProof(storedProof.runningNodes(), storedProof.at(), true)));
        boolean toleratesFailure = proofInUse.isPresent() || !mayHoldData;
        if (toleratesFailure && runningNodeNames.isEmpty()) {
            return Optional.empty();
        }
        Optional<Outcome> obstacle;
        try {
            obstacle = proof.get();
        } catch (UnreachableKafkaException e) {
            if (toleratesFailure) {
                return Optional.empty();
            }
            throw e;
        }
        if (obstacle.isPresent()) {
            context.notes().remove(key);
            return obstacle;
        }
        context.notes()
                .put(
                        key,
                        new StoredProof(
                                proofInUse.map(StoredProof::runningNodes).orElse(runningNodeNames),
                                context.now(),
                                stored.isPresent()));
        return stored.isPresent()
                ? Optional.empty()
                : Optional.of(Outcome.waiting(
                        "The proof for " + step.datacenter() + " holds and is being stored", IMMEDIATE_RECHECK));
    }

    /** Returns whether the step may have stopped the datacenter's brokers. If its proof may be lost, the nodes show that. */
    boolean hasBegun(Step step, String datacenter, StepContext context) {
        return hasProof(datacenter, context.notes())
                || (context.notes().mayHaveStored(KEY.child(datacenter))
                        && step instanceof RetireNodes retire
                        && areAllAbsent(readStates(retire, context)));
    }

    private Map<String, ProvisionState> readStates(RetireNodes step, StepContext context) {
        Map<String, ProvisionState> states = new TreeMap<>();
        Provisioner provisioner = provisioners.provisionerFor(context.cluster());
        step.nodes()
                .forEach(node ->
                        states.put(node.name(), provisioner.readState(NodeOrder.of(context.cluster(), step, node))));
        return states;
    }

    private static boolean areAllAbsent(Map<String, ProvisionState> states) {
        return states.values().stream().allMatch(ProvisionState.Absent.class::isInstance);
    }

    /** A node with this run's mark was stopped by the step, even if a crash has lost the record of that. */
    private static boolean hasMarkedNode(RetireNodes step, Map<String, ProvisionState> states, StepContext context) {
        return step.nodes().stream()
                .anyMatch(node -> states.get(node.name()) instanceof ProvisionState.Stopped stopped
                        && stopped.mark()
                                .equals(NodeOrder.of(context.cluster(), step, node)
                                        .withMarkOf(context.run())
                                        .mark()));
    }

    /**
     * Returns whether the node is known to be down. Returns false if the provisioner has failed, because that reveals
     * nothing about the node.
     */
    private static boolean isDown(ProvisionState state) {
        return state instanceof ProvisionState.Absent
                || state instanceof ProvisionState.Stopped
                || state instanceof ProvisionState.Underway;
    }

    /** Returns whether the datacenter's brokers may be stopping. */
    static boolean hasProof(String datacenter, RunNotes notes) {
        return notes.find(KEY.child(datacenter)).isPresent();
    }
}
