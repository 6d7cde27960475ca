package io.convoy.reporting.notification.routing;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.EmailAddresses;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ApplicationStore;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.scheduling.admission.RosterCache;
import io.convoy.program.scheduling.service.Rehearsals;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads each cluster's owner addresses and the properties that a notification route's selector can match. */
@ApplicationScoped
public class ClusterDirectory {

    private final InventoryStore inventory;
    private final RosterCache rosterCache;
    private final Rehearsals rehearsals;
    private final ApplicationStore applications;

    ClusterDirectory(
            InventoryStore inventory, RosterCache rosterCache, Rehearsals rehearsals, ApplicationStore applications) {
        this.applications = applications;
        this.inventory = inventory;
        this.rosterCache = rosterCache;
        this.rehearsals = rehearsals;
    }

    /** Returns the clusters of the inventory by name. */
    @Transactional
    public Map<String, ClusterContact> loadContacts() {
        ProgramRoster roster = rosterCache.current();
        Set<ClusterName> rehearsed = rehearsals.listClusters();
        List<Application> declared = applications.loadLatest().applications();
        Map<String, ClusterContact> contacts = new TreeMap<>();
        for (Cluster cluster : inventory.listClusters()) {
            Optional<ProgramMember> member = roster.findMember(cluster.name());
            contacts.put(
                    cluster.name().value(),
                    new ClusterContact(
                            member.map(ProgramMember::subject)
                                    .orElseGet(() -> SchedulingSubject.of(
                                            cluster, roster.program().durationModelOrDefault())),
                            member.map(scheduled -> scheduled.wave().name()),
                            cluster.owner()
                                    .contact()
                                    .map(EmailAddresses::findAll)
                                    .orElse(List.of()),
                            declared.stream()
                                    .filter(application -> application.usesCluster(cluster.name()))
                                    .flatMap(application ->
                                            EmailAddresses.findAll(application
                                                            .owner()
                                                            .contact()
                                                            .orElse(""))
                                                    .stream())
                                    .distinct()
                                    .toList(),
                            rehearsed.contains(cluster.name())));
        }
        return contacts;
    }
}
