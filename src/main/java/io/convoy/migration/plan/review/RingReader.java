package io.convoy.migration.plan.review;

import io.convoy.inventory.model.Cluster;
import java.util.List;
import java.util.Optional;

/** Reads a Cassandra ring on behalf of a platform that does not run its nodes yet. */
public interface RingReader {

    record Member(String address, String datacenter, String hostId) {}

    /** Returns the ring's description, or empty if its nodes or their settings cannot be read. */
    Optional<RingDescription> describeRing(Cluster cluster);

    /** Tries a login, written as {@code user:password}, and returns why it does not work as a superuser. */
    Optional<String> findSuperuserProblem(Cluster cluster, String login);

    /** Returns the members of the old nodes' ring; empty if it cannot be read. */
    Optional<List<Member>> readMembers(Cluster cluster);
}
