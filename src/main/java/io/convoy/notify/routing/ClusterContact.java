package io.convoy.notify.routing;

import io.convoy.notify.model.Route;
import io.convoy.program.decide.HoldScope;
import io.convoy.program.selection.SchedulingSubject;
import java.util.List;
import java.util.Optional;

/**
 * What routing needs to know about a cluster.
 *
 * @param ownerAddresses the e-mail addresses in the owner's contact
 */
public record ClusterContact(SchedulingSubject subject, Optional<String> wave, List<String> ownerAddresses) {

    public ClusterContact {
        ownerAddresses = List.copyOf(ownerAddresses);
    }

    public String name() {
        return subject.name().value();
    }

    public boolean isSelectedBy(Route route) {
        return route.select().map(selector -> selector.matches(subject)).orElse(true);
    }

    boolean isCoveredBy(HoldScope scope) {
        return scope.covers(subject)
                || wave.filter(name -> scope.value().equals("wave:" + name)).isPresent();
    }
}
