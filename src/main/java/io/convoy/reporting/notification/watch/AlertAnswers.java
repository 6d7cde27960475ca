package io.convoy.reporting.notification.watch;

import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.run.Run;
import io.convoy.program.people.ClusterContacts;
import io.convoy.program.scheduling.triage.RunSignalsReader;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Gives the event of a wait the four answers for the person on call. */
@ApplicationScoped
class AlertAnswers {

    private final RunSignalsReader signals;
    private final InventoryStore inventory;
    private final ClusterContacts contacts;

    AlertAnswers(RunSignalsReader signals, InventoryStore inventory, ClusterContacts contacts) {
        this.signals = signals;
        this.inventory = inventory;
        this.contacts = contacts;
    }

    /** The cluster's tenant can read the event, so it reveals no other cluster. */
    Map<String, String> toDetails(Run run) {
        return signals.read(run, Condition.Audience.CLUSTER)
                .map(found -> Map.of(
                        "clientsAffected", found.assessClients().verdict().label(),
                        "dataAtRisk", found.assessData().verdict().label(),
                        "canWait", found.assessWaiting().verdict().label(),
                        "contacts",
                                String.join(
                                        "; ",
                                        inventory
                                                .find(run.cluster())
                                                .map(contacts::list)
                                                .orElse(List.of())),
                        "conditions",
                                found.conditions().stream()
                                        .map(Condition::code)
                                        .distinct()
                                        .collect(Collectors.joining(","))))
                .orElse(Map.of());
    }
}
