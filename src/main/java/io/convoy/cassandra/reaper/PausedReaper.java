package io.convoy.cassandra.reaper;

import io.convoy.base.RunId;
import io.convoy.cassandra.leases.Lease;
import io.convoy.cassandra.leases.Leases;
import io.convoy.cassandra.leases.Lender;
import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.inventory.discovery.CredentialsPolicy;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** Which schedules and repairs of Reaper's Convoy has paused: on record before, and until they go on. They stay paused while the run is idle, because repairs would disturb a half-finished migration. */
@Singleton
class PausedReaper extends Lender {

    private static final String PLACE = "reaper";

    private final CassandraConnections links;

    PausedReaper(Leases leases, CassandraConnections links) {
        super(leases, "the paused repairs");
        this.links = links;
    }

    /** Connects to the cluster's current Reaper. The result is empty if the inventory names none. */
    Optional<Reaper> of(Cluster cluster) {
        return cluster.access().flatMap(Access::reaper).map(this::connect);
    }

    /**
     * Connects to the Reaper that serves the cluster after the migration. This is the target's Reaper if the inventory
     * names one, which finds the existing schedules in the migrated cluster. Otherwise it is the current Reaper.
     */
    Optional<Reaper> afterTheMove(Cluster cluster) {
        return ofTarget(cluster).or(() -> of(cluster));
    }

    private Optional<Reaper> ofTarget(Cluster cluster) {
        return cluster.target().flatMap(MigrationTarget::access).flatMap(Access::reaper).map(this::connect);
    }

    private Reaper connect(Access.Reaper named) {
        CredentialsPolicy.fromConfig().findObjection(named.host()).ifPresent(objection -> {
            throw new UnreachableException(objection);
        });
        return new Reaper(new ReaperCalls(named.url(), named.credentials().map(reference -> links.logins()
                .credentials()
                .login(reference))));
    }

    /** Pauses all active schedules and running repairs of the cluster, and returns their number. */
    int pause(Cluster cluster, RunId run, Reaper reaper, String name) {
        List<Reaper.Work> atWork = reaper.atWork(name);
        leases.take(
                cluster.name(),
                atWork.stream()
                        .map(work -> new Lease(run, PLACE, work.toString(), "at work"))
                        .toList());
        atWork.forEach(reaper::pause);
        return atWork.size();
    }

    /** Resumes only the schedules and repairs that Convoy paused, and returns their number. */
    int resume(Cluster cluster, Reaper reaper) {
        List<Lease> held = own(leases.of(cluster.name()));
        held.forEach(lease -> {
            reaper.resume(Reaper.Work.parse(lease.setting()));
            leases.end(cluster.name(), List.of(lease));
        });
        return held.size();
    }

    @Override
    public List<Lease> own(List<Lease> all) {
        return all.stream().filter(lease -> lease.place().equals(PLACE)).toList();
    }

    /**
     * Resumes the paused jobs. If the run ends after the old Reaper was removed, the target's Reaper has the schedules
     * and is used instead.
     */
    @Override
    public void giveBack(Cluster cluster, List<Lease> held) {
        try {
            of(cluster).ifPresent(reaper -> resume(cluster, reaper));
        } catch (UnreachableException gone) {
            resume(cluster, ofTarget(cluster).orElseThrow(() -> gone));
        }
    }
}
