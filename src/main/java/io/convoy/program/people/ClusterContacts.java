package io.convoy.program.people;

import io.convoy.inventory.model.Cluster;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.rules.selection.SchedulingSubject;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.stream.Stream;

/** Finds whom the person on call should call about a cluster. */
@ApplicationScoped
public class ClusterContacts {

    private final PeopleService people;

    ClusterContacts(PeopleService people) {
        this.people = people;
    }

    /** Describes each contact with their role. */
    public List<String> list(Cluster cluster) {
        ClusterTraits traits =
                SchedulingSubject.of(cluster, DurationModel.DEFAULT).traits();
        People all = people.load();
        return Stream.concat(
                        Stream.of(ProgramRole.TECHNICAL_LEAD, ProgramRole.CUSTOMER_CONTACT)
                                .flatMap(role -> all.findResponsible(role, traits).stream())
                                .map(person -> person.describe()
                                        + person.email().map(", "::concat).orElse("")),
                        Stream.concat(cluster.owner().team().stream(), cluster.owner().contact().stream())
                                .reduce((team, contact) -> team + ", " + contact)
                                .map(owner -> owner + " (owner)")
                                .stream())
                .toList();
    }
}
