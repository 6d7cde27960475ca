package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.LossEvent;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.Replication;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps clients from being sent to a datacenter that lacks a keyspace of the datacenter that they leave.
 *
 * <p>Replicas alone are not enough: between an {@code ALTER KEYSPACE} and the repair, the new replicas answer "not
 * found" without an error. A keyspace that the plan has not copied, or that was seen without replicas, therefore gets a pass
 * first, like any incomplete copy. A rollback fills only the latter, because the new datacenter may be dead.
 */
@Singleton
public final class KeyspaceCopyProof implements ClientGateProof {

    private static final NoteKey<Findings> FINDINGS_KEY = new NoteKey<>("gate-keyspaces", Findings.class);

    private final GuardClusterAccess clusterAccess;

    /**
     * What the gates to one datacenter have found so far.
     *
     * @param unfilled the keyspaces that were seen without replicas there and have not been filled since
     * @param compared the keyspaces for which a gate has ordered a pass
     */
    record Findings(Set<String> unfilled, Set<String> compared) {

        static Findings load(ClientCutover cutover, StepContext context) {
            return context.notes().find(noteKey(cutover)).orElse(new Findings(Set.of(), Set.of()));
        }

        private static NoteKey<Findings> noteKey(ClientCutover cutover) {
            return FINDINGS_KEY.child(cutover.destination());
        }
    }

    KeyspaceCopyProof(GuardClusterAccess clusterAccess) {
        this.clusterAccess = clusterAccess;
    }

    @Override
    public String name() {
        return "keyspaces";
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        ClientCutover cutover = ClientCutover.find(position).orElseThrow();
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.getSharedLayout(context);
        Findings stored = Findings.load(cutover, context);
        Set<String> unfilled = new TreeSet<>(stored.unfilled());
        Set<String> compared = new TreeSet<>(stored.compared());
        unfilled.retainAll(layout.keyspaces().keySet());
        compared.retainAll(layout.keyspaces().keySet());
        List<StepObjection> missing = new ArrayList<>();
        List<String> unproven = new ArrayList<>();
        new TreeMap<>(layout.keyspaces()).forEach((keyspace, replication) -> {
            if (isExempt(keyspace, replication, cutover, context)) {
                return;
            }
            Optional<String> problem = findProblem(replication, unfilled.contains(keyspace), cutover);
            boolean isLate = !cutover.comparison().keyspaces().contains(keyspace) && !compared.contains(keyspace);
            if (problem.isPresent()) {
                unfilled.add(keyspace);
                compared.remove(keyspace);
                missing.add(StepObjection.waivable("keyspace", keyspace, problem.get()));
            } else if (replication.replicasIn(cutover.origin()) > 0
                    && (unfilled.contains(keyspace) || (isLate && !cutover.isRollback()))) {
                unproven.add(keyspace);
            }
        });
        context.notes().put(Findings.noteKey(cutover), new Findings(unfilled, compared));
        if (!missing.isEmpty()) {
            return StepObjections.raise(
                    CassandraCode.KEYSPACE_NOT_COPIED,
                    context,
                    "Clients of " + cutover.destination() + " could not read every keyspace",
                    missing,
                    ClientCutover.POLL_INTERVAL);
        }
        Passes passes = new Passes(clusterAccess, layout, position, context);
        for (String keyspace : unproven) {
            if (compared.add(keyspace)) {
                passes.losses()
                        .observe()
                        .record(context.notes(), LossEvent.Cause.INCOMPLETE_COPY, cutover.destination(), keyspace);
                unfilled.add(keyspace);
            }
        }
        context.notes().put(Findings.noteKey(cutover), new Findings(unfilled, compared));
        // Most runs have no such doubt, and need not read the counters here.
        boolean hasDoubt = LossLog.find(context.notes()).stream()
                .flatMap(log -> log.events().stream())
                .anyMatch(event -> event.cause() == LossEvent.Cause.INCOMPLETE_COPY
                        && event.datacenter().equals(cutover.destination()));
        Optional<Outcome> pass = hasDoubt
                ? passes.advance(
                        List.of(cutover.withLateKeyspaces(layout, context).toRequest(PassRule.Occasion.USE)))
                : Optional.empty();
        if (pass.isEmpty()) {
            unproven.forEach(unfilled::remove);
            context.notes().put(Findings.noteKey(cutover), new Findings(unfilled, compared));
        }
        return pass;
    }

    /** Returns whether clients do not need the keyspace, according to its owner or an operator. */
    private static boolean isExempt(
            String keyspace, Replication replication, ClientCutover cutover, StepContext context) {
        boolean isPlanned = cutover.comparison().keyspaces().contains(keyspace);
        return replication.strategy().equals(Replication.LOCAL)
                || (ClientCutover.isManaged(keyspace, context) && !isPlanned)
                || (cutover.isRollback() && !replication.isPerDatacenter())
                || StepObjections.isWaived(context, "keyspace:" + keyspace);
    }

    /** Says what is wrong with a keyspace's replication and how to correct it. */
    private static Optional<String> findProblem(Replication replication, boolean isUnfilled, ClientCutover cutover) {
        String origin = cutover.origin();
        String destination = cutover.destination();
        if (!replication.isPerDatacenter()) {
            return Optional.of("It is replicated as " + replication + ", which ignores datacenters. Copy its rows to"
                    + " a keyspace with NetworkTopologyStrategy in " + origin + " and " + destination
                    + ", and drop it");
        }
        if (replication.replicasIn(origin) == 0) {
            return isUnfilled
                    ? Optional.of("It lost its replicas in " + origin + " before it was copied, so " + destination
                            + " may lack its rows. Add " + origin + " to its replication again, and run no cleanup")
                    : Optional.empty();
        }
        return replication.replicasIn(destination) > 0
                ? Optional.empty()
                : Optional.of("It has no replicas in " + destination + ". Approve its amendment (convoy amend), or add "
                        + destination
                        + " to its replication and keep " + origin
                        + ". Convoy then fills it with a pass, and opens the gate");
    }
}
