package io.convoy.engine.kafka.connection;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** The group ids and transactional ids that the clients of one cluster use. */
public record ClientIdentities(Set<String> groups, Set<String> transactionalIds) {

    public static final ClientIdentities NONE = new ClientIdentities(Set.of(), Set.of());

    private static final NoteKey<ClientIdentities> MOVED_KEY =
            new NoteKey<>("kafka/moved-identities", ClientIdentities.class);
    private static final NoteKey<ClientIdentities> FOREIGN_KEY =
            new NoteKey<>("kafka/foreign-identities", ClientIdentities.class);

    public ClientIdentities {
        groups = Collections.unmodifiableSet(new TreeSet<>(groups));
        transactionalIds = Collections.unmodifiableSet(new TreeSet<>(transactionalIds));
    }

    public static ClientIdentities read(TopicAndGroupAdmin cluster) {
        TenantAdmin admin = cluster.withAdmin(TenantAdmin::new);
        return new ClientIdentities(cluster.listGroupNames(), admin.listTransactionalIds());
    }

    /** Returns all that the run has ever seen in the source, except other tenants' names. */
    public static ClientIdentities loadMoved(RunNotes notes) {
        return notes.find(MOVED_KEY).orElse(NONE);
    }

    /** Returns those that other tenants were using in an existing destination when the run began, and later collisions. */
    public static Optional<ClientIdentities> findForeign(RunNotes notes) {
        return notes.find(FOREIGN_KEY);
    }

    public void addToMoved(RunNotes notes) {
        notes.put(MOVED_KEY, combine(loadMoved(notes), Set::addAll));
    }

    public void saveAsForeign(RunNotes notes) {
        notes.put(FOREIGN_KEY, this);
    }

    public void addToForeign(RunNotes notes) {
        combine(findForeign(notes).orElse(NONE), Set::addAll).saveAsForeign(notes);
    }

    public ClientIdentities without(ClientIdentities others) {
        return combine(others, Set::removeAll);
    }

    private ClientIdentities combine(ClientIdentities others, BiConsumer<Set<String>, Set<String>> operation) {
        Set<String> newGroups = new HashSet<>(groups);
        Set<String> newIds = new HashSet<>(transactionalIds);
        operation.accept(newGroups, others.groups);
        operation.accept(newIds, others.transactionalIds);
        return new ClientIdentities(newGroups, newIds);
    }
}
