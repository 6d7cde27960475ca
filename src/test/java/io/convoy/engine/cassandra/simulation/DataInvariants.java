package io.convoy.engine.cassandra.simulation;

import io.convoy.engine.cassandra.simulation.Clients.Application;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Exemption;
import io.convoy.simulation.search.Invariant;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Judges the replicas' contents.
 *
 * <ol>
 * <li>Once every quorum of an application's datacenter has an acknowledged version, every quorum has it wherever the
 * application goes.
 * <li>An acknowledged value stays on at least one replica.
 * <li>What all old replicas had when a datacenter got its replicas, and still had when its copy began, all new ones have when the old
 * ones are withdrawn.
 * </ol>
 *
 * <p>A duty ends only if the event that breaks it is itself a fault. A fault elsewhere excuses nothing: if the new side
 * loses a write while the clients use the old one, they must not move until it is back.
 */
final class DataInvariants {

    /** A cutover without downtime cannot wait for the newest hints. The gate allows three minutes, plus a poll. */
    private static final Duration HINTS_IN_FLIGHT = Duration.ofMinutes(4);

    /** Tells for which keyspaces and datacenters the approved plan warns that truncated rows can be back at the moment. They must go again later. */
    BiPredicate<String, String> mayTruncatedRowsBeBack = (keyspace, datacenter) -> false;

    private final SimulatedCluster cluster;
    private final ServerRing ring;
    private final SampleRows rows;
    private final Predicate<String> isResurrectionNamed;
    private final Map<Application, Map<SampleRow, Cell>> readable = new HashMap<>();
    private final Map<String, Map<SampleRow, Cell>> dueByNewDatacenter = new HashMap<>();
    private final Set<Cell> destroyedDeletions = new HashSet<>();
    private final Map<Cell, Set<String>> datacentersAtDeletion = new HashMap<>();
    private final Map<Cell, Set<Server>> unrepairedBeforeMove = new HashMap<>();
    private final Set<QuorumLoss> quorumLosses = new HashSet<>();
    private int checkedPlacement = -1;

    /** A fault has taken this version from the quorum of an old datacenter while its clients were there. */
    private record QuorumLoss(SampleRow row, Cell cell, String datacenter) {}

    /** Creates the invariants. The predicate tells for which keyspaces the plan warns that deleted rows can come back. */
    DataInvariants(SimulatedCluster cluster, Predicate<String> isResurrectionNamed) {
        this.cluster = cluster;
        this.ring = cluster.ring;
        this.rows = cluster.rows;
        this.isResurrectionNamed = isResurrectionNamed;
    }

    void check() {
        boolean haveReplicasMoved = checkedPlacement != ring.placementVersion;
        checkedPlacement = ring.placementVersion;
        if (!haveReplicasMoved && rows.changed.isEmpty()) {
            return;
        }
        (haveReplicasMoved ? rows.listAll() : rows.changed.stream().filter(rows::exists)).forEach(row -> {
            if (row.acknowledged.kind() == Cell.Kind.TOMBSTONE) {
                datacentersAtDeletion.computeIfAbsent(row.acknowledged, deletion -> listDatacenters(row));
                unrepairedBeforeMove.computeIfAbsent(
                        row.acknowledged,
                        deletion -> listDatacenters(row).stream().anyMatch(name -> name.startsWith("new"))
                                ? Set.of()
                                : row.cells.keySet().stream()
                                        .filter(server -> row.readOn(server).isValue())
                                        .collect(Collectors.toSet()));
            }
            recordDestroyedDeletion(row);
            quorumLosses.removeIf(
                    loss -> loss.row() == row && !canQuorumMiss(row, loss.cell(), loss.datacenter(), Instant.MAX));
            cluster.clients.listApplications().forEach(application -> checkReadable(row, application));
            checkLastCopy(row);
            for (int number = 1; number <= cluster.shape.datacenters(); number++) {
                if (haveReplicasMoved
                        || (rows.damaged.contains(row)
                                && ring.listReplicas(row, "new" + number).isEmpty())) {
                    checkCopy(row, "old" + number, "new" + number);
                }
                if (rows.damaged.contains(row)) {
                    forgetWriteLostBeforeCopy(row, "old" + number, "new" + number);
                }
            }
        });
        rows.changed.clear();
        rows.damaged.clear();
    }

    private void checkReadable(SampleRow row, Application application) {
        Map<SampleRow, Cell> promises = readable.computeIfAbsent(application, key -> new HashMap<>());
        if (!canQuorumMiss(row, row.acknowledged, application.datacenter, Instant.MAX)) {
            promises.put(row, row.acknowledged);
            return;
        }
        Cell promised = promises.getOrDefault(row, Cell.NONE);
        if (!canQuorumMiss(row, promised, application.datacenter, Instant.MAX)
                || Exemption.HINTS_IN_FLIGHT.applyIf(!canQuorumMiss(
                        row, promised, application.datacenter, application.movedAt.minus(HINTS_IN_FLIGHT)))) {
            return;
        }
        QuorumLoss loss = new QuorumLoss(row, promised, application.datacenter);
        if (rows.damaged.contains(row) && application.datacenter.startsWith("old")) {
            quorumLosses.add(loss);
        }
        // The copy can make such a version readable on the new side. After a rollback, the clients have what they had
        // before.
        if (Exemption.DESTROYED_BY_FAULT.applyIf(rows.damaged.contains(row) || quorumLosses.contains(loss))
                || Exemption.DESTROYED_DELETION.applyIf(destroyedDeletions.contains(promised))
                || Exemption.MINORITY_DELETION.applyIf(
                        cluster.allowance.allowsMinorityDeletion(row, promised, application.datacenter))
                || Exemption.PURGED_DELETION.applyIf(row.canPurge(promised) && isRevivalAccepted(row, application))
                || Exemption.UNREPAIRED_BEFORE_MOVE.applyIf(isRevivedWithoutMove(row, promised, application))) {
            promises.remove(row);
            return;
        }
        if (Exemption.STALE_UNTIL_LAST_PASS.applyIf(cluster.allowance.allowsStaleRow(row, application.datacenter))
                || Exemption.OVERTAKEN_DELETION.applyIf(isOvertakenUnderClients(row, promised, application))
                || Exemption.TRUNCATED_IN_LATE_COPY.applyIf(promised.kind() == Cell.Kind.ABSENT
                        && mayTruncatedRowsBeBack.test(row.table.keyspace(), application.datacenter))) {
            return;
        }
        String clients = "clients of " + application.datacenter;
        throw promised.isValue()
                ? Invariant.DURABILITY.violated("unreadable", clients + " can miss " + describe(row, promised))
                : Invariant.INTEGRITY.violated(
                        "resurrected", clients + " can read the deleted " + row + ": " + row.cells);
    }

    /** The old side can purge a deletion while its clients are away. Only replicas that had missed it before the move may have the value. */
    private boolean isRevivedWithoutMove(SampleRow row, Cell deletion, Application application) {
        return row.canPurge(deletion)
                && ring.listReplicas(row, application.datacenter).stream()
                        .filter(replica -> row.readOn(replica).isValue())
                        .allMatch(unrepairedBeforeMove.getOrDefault(deletion, Set.of())::contains);
    }

    /** The plan's warning covers only the new side. A rollback may pull such rows only into a table that the operator has waived for it. */
    private boolean isRevivalAccepted(SampleRow row, Application application) {
        return application.datacenter.startsWith("new")
                ? isResurrectionNamed.test(row.table.keyspace())
                : cluster.acceptedRevivals.contains(row.table.keyspace() + "." + row.table.name());
    }

    /**
     * A replica can get a value as a hint, while the hint of its later deletion is past the window or lost in a crash.
     * That happens without a move too. It is excused only on the clients' own replicas, and only if the move has neither moved the
     * clients nor withdrawn a datacenter's replicas since the deletion.
     */
    private boolean isOvertakenUnderClients(SampleRow row, Cell deletion, Application application) {
        Set<String> datacenters = datacentersAtDeletion.get(deletion);
        return datacenters != null
                && !deletion.isOlderThan(VirtualTime.since(application.movedAt))
                && ring.listReplicas(row, application.datacenter).stream()
                        .anyMatch(replica -> cluster.hints.staleDeliveries.contains(
                                new Hints.StaleDelivery(replica, row.readOn(replica), deletion)))
                && (datacenters.stream()
                                .allMatch(datacenter -> listDatacenters(row).contains(datacenter)
                                        || isWithdrawalUnrelated(datacenter, row, deletion, application))
                        || Exemption.OVERTAKEN_BESIDE_STAYING.applyIf(
                                isLeftToRegularRepair(row, deletion, application)));
    }

    /** What a staying datacenter and the other clients' one miss of each other needs the cluster's own repair, as without a move. */
    private boolean isLeftToRegularRepair(SampleRow row, Cell deletion, Application application) {
        boolean isStaying = application.datacenter.equals(Server.STAYING_DATACENTER);
        return ring.listReplicas(row.table.keyspace(), row.token).stream()
                .anyMatch(replica -> replica.isStaying() != isStaying && has(replica, row, deletion, Instant.MAX));
    }

    /** Another pair's withdrawal may come first while the deletion exists. The clients' own pair must then be repaired before its turn. */
    private boolean isWithdrawalUnrelated(String withdrawn, SampleRow row, Cell deletion, Application application) {
        String predecessor = application.datacenter.replace("new", "old");
        return application.datacenter.startsWith("new")
                && !withdrawn.equals(predecessor)
                && ring.listReplicas(row, predecessor).stream()
                        .anyMatch(replica -> has(replica, row, deletion, Instant.MAX));
    }

    private Set<String> listDatacenters(SampleRow row) {
        return ring.listReplicas(row.table.keyspace(), row.token).stream()
                .map(replica -> replica.datacenter)
                .collect(Collectors.toSet());
    }

    /** Returns whether a quorum read can contradict a version. Hints from the given time on count as delivered. */
    private boolean canQuorumMiss(SampleRow row, Cell cell, String datacenter, Instant hintsFrom) {
        List<Server> replicas = ring.listReplicas(row, datacenter);
        replicas.removeIf(replica -> replica.isLost);
        List<Server> lacking = new ArrayList<>(replicas);
        lacking.removeIf(replica -> has(replica, row, cell, hintsFrom));
        int quorum = Math.min(ring.quorumOf(row, datacenter), replicas.size());
        return lacking.size() >= quorum
                && (cell.isValue() ? !row.hasExpired(cell) : canReturnValue(row, lacking, quorum));
    }

    /** A read returns the newest version of its quorum, so an earlier tombstone also hides the values before it. */
    private static boolean canReturnValue(SampleRow row, List<Server> replicas, int quorum) {
        return replicas.stream()
                .map(row::readOn)
                .filter(Cell::isValue)
                .anyMatch(value -> replicas.stream()
                                .filter(replica -> !row.validateOn(replica).isNewerThan(value))
                                .count()
                        >= quorum);
    }

    /** Excuses a deletion once a fault has taken its last tombstone and its last hint. A purge is no such fault. */
    private void recordDestroyedDeletion(SampleRow row) {
        Cell cell = row.acknowledged;
        if (cell.kind() == Cell.Kind.TOMBSTONE
                && rows.damaged.contains(row)
                && !row.canPurge(cell)
                && ring.members.stream().noneMatch(server -> has(server, row, cell, Instant.MIN))) {
            destroyedDeletions.add(cell);
        }
    }

    private void checkLastCopy(SampleRow row) {
        Cell cell = row.acknowledged;
        if (!cell.isValue()
                || row.hasExpired(cell)
                || ring.listReplicas(row.table.keyspace(), row.token).stream()
                        .anyMatch(replica -> has(replica, row, cell, Instant.MIN))) {
            return;
        }
        if (!Exemption.DESTROYED_BY_FAULT.applyIf(rows.damaged.contains(row))
                && !Exemption.JOINT_LOSS_IN_LAST_PASS.applyIf(cluster.allowance.allowsLoss(row))) {
            throw Invariant.DURABILITY.violated("destroyed", "no replica has " + describe(row, cell));
        }
        row.acknowledged = Cell.NONE;
    }

    private void checkCopy(SampleRow row, String source, String target) {
        Map<SampleRow, Cell> due = dueByNewDatacenter.computeIfAbsent(target, key -> new HashMap<>());
        List<Server> sources = ring.listReplicas(row, source);
        List<Server> targets = ring.listReplicas(row, target);
        if (targets.isEmpty()) {
            due.put(row, sources.isEmpty() || row.differsAmong(sources) ? Cell.NONE : row.readOn(sources.get(0)));
        } else if (sources.isEmpty()) {
            Cell cell = due.remove(row);
            if (row.acknowledged.equals(cell) && row.acknowledged.isValue() && !row.hasExpired(row.acknowledged)) {
                targets.stream()
                        .filter(replica -> !replica.isLost && !has(replica, row, row.acknowledged, Instant.MIN))
                        .findFirst()
                        .ifPresent(replica -> {
                            throw Invariant.PROTECTION.violated(
                                    "worse-replica", replica + " lacks " + describe(row, row.acknowledged));
                        });
            }
        }
    }

    /** A new replica that copies what a fault has left on its source is no worse than that source. */
    private void forgetWriteLostBeforeCopy(SampleRow row, String source, String target) {
        if (!cluster.streams.datacentersWithRebuild.contains(target)) {
            dueByNewDatacenter
                    .getOrDefault(target, new HashMap<>())
                    .computeIfPresent(
                            row,
                            (key, due) -> Exemption.LOST_BEFORE_COPY.applyIf(ring.listReplicas(row, source).stream()
                                            .anyMatch(replica -> due.isNewerThan(row.readOn(replica))))
                                    ? Cell.NONE
                                    : due);
        }
    }

    private boolean has(Server replica, SampleRow row, Cell cell, Instant hintsFrom) {
        return !cell.isNewerThan(row.readOn(replica))
                || cluster.hints.listCarrying(row, cell, replica).anyMatch(hint -> hint.createdAt()
                        .isAfter(hintsFrom));
    }

    private static String describe(SampleRow row, Cell cell) {
        return "the " + cell + " in " + row + ", which is on "
                + row.cells.keySet().stream()
                        .filter(server -> !cell.isNewerThan(row.readOn(server)))
                        .toList();
    }
}
