package io.convoy.engine.k8ssandra.planning;

import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.review.RingDescription;
import io.convoy.migration.plan.review.RingReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A ring on machines with one superuser. */
public record FakeRingReader(Optional<RingDescription> description, Optional<List<RingReader.Member>> members)
        implements RingReader {

    public static final FakeRingReader UNREACHABLE = new FakeRingReader(Optional.empty());

    FakeRingReader(Optional<RingDescription> description) {
        this(description, Optional.empty());
    }

    public static FakeRingReader withMembersIn(int count, String... datacenters) {
        return new FakeRingReader(
                Optional.empty(),
                Optional.of(Stream.of(datacenters)
                        .flatMap(name -> IntStream.rangeClosed(1, count)
                                .mapToObj(number -> new RingReader.Member("127.1.2." + number, name, name + number)))
                        .toList()));
    }

    @Override
    public Optional<List<RingReader.Member>> readMembers(Cluster cluster) {
        return members;
    }

    @Override
    public Optional<RingDescription> describeRing(Cluster cluster) {
        return description;
    }

    @Override
    public Optional<String> findSuperuserProblem(Cluster cluster, String login) {
        return login.equals("admin:secret") ? Optional.empty() : Optional.of("the password is wrong");
    }
}
