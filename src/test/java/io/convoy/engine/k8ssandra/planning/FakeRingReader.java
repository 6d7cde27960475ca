package io.convoy.engine.k8ssandra.planning;

import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.review.RingDescription;
import io.convoy.migration.plan.review.RingReader;
import java.util.Optional;

/** A ring on machines with one superuser. */
record FakeRingReader(Optional<RingDescription> description) implements RingReader {

    static final FakeRingReader UNREACHABLE = new FakeRingReader(Optional.empty());

    @Override
    public Optional<RingDescription> describeRing(Cluster cluster) {
        return description;
    }

    @Override
    public Optional<String> findSuperuserProblem(Cluster cluster, String login) {
        return login.equals("admin:secret") ? Optional.empty() : Optional.of("the password is wrong");
    }
}
