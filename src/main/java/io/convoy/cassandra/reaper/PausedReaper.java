package io.convoy.cassandra.reaper;

import io.convoy.base.RunId;
import io.convoy.cassandra.leases.Lease;
import io.convoy.cassandra.leases.Leases;
import io.convoy.cassandra.leases.Lender;
import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.inventory.discovery.CredentialsRoute;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Target;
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

    /** Empty where the inventory names none. */
    Optional<Reaper> of(Cluster cluster) {
        return cluster.access().flatMap(Access::reaper).map(this::connect);
    }

    /** The one that the target names, where Reaper moves with its cluster and finds its schedules there; else the same as before. */
    Optional<Reaper> afterTheMove(Cluster cluster) {
        return ofTarget(cluster).or(() -> of(cluster));
    }

    private Optional<Reaper> ofTarget(Cluster cluster) {
        return cluster.target().flatMap(Target::access).flatMap(Access::reaper).map(this::connect);
    }

    private Reaper connect(Access.Reaper named) {
        CredentialsRoute.configured().objection(named.host()).ifPresent(objection -> {
            throw new UnreachableException(objection);
        });
        return new Reaper(new ReaperCalls(named.url(), named.credentials().map(reference -> links.logins()
                .credentials()
                .login(reference))));
    }

    /** Pauses all that goes on by itself; answers how much that was. */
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

    /** Resumes what Convoy has paused and nothing else; answers how much that was. */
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

    /** A run may end after the old Reaper has gone; the new one has its schedules then. */
    @Override
    public void giveBack(Cluster cluster, List<Lease> held) {
        try {
            of(cluster).ifPresent(reaper -> resume(cluster, reaper));
        } catch (UnreachableException gone) {
            resume(cluster, ofTarget(cluster).orElseThrow(() -> gone));
        }
    }
}
