package io.convoy.notify.routing;

import io.convoy.base.EmailAddresses;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.model.ProgramMember;
import io.convoy.program.selection.SchedulingSubject;
import io.convoy.wave.admission.RosterCache;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads each cluster's owner addresses and the properties that a notification route's selector can match. */
@ApplicationScoped
public class ClusterDirectory {

    private final InventoryStore inventory;
    private final RosterCache rosterCache;

    ClusterDirectory(InventoryStore inventory, RosterCache rosterCache) {
        this.inventory = inventory;
        this.rosterCache = rosterCache;
    }

    /** Returns the clusters of the inventory by name. */
    @Transactional
    public Map<String, ClusterContact> loadContacts() {
        ProgramRoster roster = rosterCache.current();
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
                                    .orElse(List.of())));
        }
        return contacts;
    }
}
