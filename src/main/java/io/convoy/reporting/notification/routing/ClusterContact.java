package io.convoy.reporting.notification.routing;

import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.reporting.notification.model.Route;
import java.util.List;
import java.util.Optional;

/**
 * The properties of a cluster that determine who is notified about it.
 *
 * @param ownerAddresses the e-mail addresses found in the cluster's {@code owner.contact} in the inventory
 * @param applicationAddresses the distinct addresses of the owners of its applications
 */
public record ClusterContact(
        SchedulingSubject subject,
        Optional<String> wave,
        List<String> ownerAddresses,
        List<String> applicationAddresses,
        boolean isRehearsed) {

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
