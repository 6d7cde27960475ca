package io.convoy.engine.cassandra.simulation;

import io.convoy.common.base.Actor;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.nodestatus.CurrentPermission;
import io.convoy.migration.schema.permits.Permit;
import io.convoy.migration.schema.permits.SchemaPermissions;
import io.convoy.migration.schema.permits.SchemaPermits;
import io.convoy.migration.schema.permits.WaitingJobs;
import io.convoy.simulation.Beans;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The customer's cron job. It replaces a temporary table every two to three hours, under a permit. It ignores {@code
 * Retry-After}, and asks again after 15 minutes.
 */
final class DroppingJob {

    private static final Actor CRON = new Actor("cron");
    private static final String PURPOSE = "rotate";
    private static final Duration RETRY_DELAY = Duration.ofMinutes(15);

    int slowdown = 1;
    int drops;
    Duration longestWait = Duration.ZERO;
    List<String> refusalsOfLongestWait = List.of();

    private final SimulatedCluster simulated;
    private final Beans beans;
    private final Supplier<Cluster> entry;
    private final List<String> refusals = new ArrayList<>();
    private ServerRing.Table table;
    private BooleanSupplier isConvoyUp = () -> true;
    private Optional<Instant> permittedAt = Optional.empty();

    DroppingJob(SimulatedCluster simulated, Beans beans, Supplier<Cluster> entry) {
        this.simulated = simulated;
        this.beans = beans;
        this.entry = entry;
        this.table = createTable();
    }

    void begin(BooleanSupplier isUp) {
        isConvoyUp = isUp;
        scheduleNextRun();
    }

    /** Returns when the job got the permit that it holds. */
    Optional<Instant> findPermitTime() {
        return permittedAt;
    }

    /** Runs the job once, outside its schedule. */
    void runOnce() {
        ask(Duration.ZERO, () -> {});
    }

    private void scheduleNextRun() {
        refusals.clear();
        VirtualTime.after(
                RETRY_DELAY.multipliedBy(slowdown * (8L + simulated.ring.random.nextInt(5))),
                () -> ask(Duration.ZERO, this::scheduleNextRun));
    }

    /** A refusal because of a node that is down would also happen without a move, so it does not add to the wait. */
    private void ask(Duration waited, Runnable afterwards) {
        if (!isConvoyUp.getAsBoolean() || permittedAt.isPresent()) {
            VirtualTime.after(RETRY_DELAY, () -> ask(waited, afterwards));
            return;
        }
        Instant now = VirtualTime.now();
        Cluster cluster = entry.get();
        try {
            beans.get(WaitingJobs.class)
                    .requireAllowed(CurrentPermission.read(beans, cluster), cluster.name(), CRON, Optional.of(PURPOSE));
            Permit permit = beans.get(SchemaPermits.class).grant(cluster.name(), Duration.ofMinutes(5), PURPOSE, CRON);
            permittedAt = Optional.of(now);
            VirtualTime.after(Duration.ofSeconds(20), () -> {
                replaceTable();
                permittedAt = Optional.empty();
                returnPermit(cluster, permit);
            });
            VirtualTime.schedule(now, afterwards);
        } catch (Refusal refusal) {
            boolean isOnlyNodeDown = simulated.ring.members.stream().anyMatch(server -> !server.isUp)
                    && beans.get(SchemaPermissions.class)
                            .permissionFor(cluster.name())
                            .allowed();
            Duration total = isOnlyNodeDown ? waited : waited.plus(RETRY_DELAY);
            refusals.add(now + ": " + refusal.detail());
            if (total.compareTo(longestWait) > 0) {
                longestWait = total;
                refusalsOfLongestWait = List.copyOf(refusals);
            }
            VirtualTime.schedule(now.plus(RETRY_DELAY), () -> ask(total, afterwards));
        }
    }

    private void returnPermit(Cluster cluster, Permit permit) {
        try {
            if (isConvoyUp.getAsBoolean()) {
                beans.get(SchemaPermits.class).returnPermit(cluster.name(), permit.id(), CRON);
            }
        } catch (Refusal unknownAfterRestore) {
            refusals.add(unknownAfterRestore.detail());
        }
    }

    private void replaceTable() {
        simulated.dropTable(table);
        drops++;
        table = createTable();
    }

    private ServerRing.Table createTable() {
        return simulated.ring.createTable("data1", "temporary" + drops, 0, SimulatedCluster.DEFAULT_GC_GRACE);
    }
}
