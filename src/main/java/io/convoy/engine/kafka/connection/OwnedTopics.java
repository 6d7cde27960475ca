package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;

/**
 * The topics of an existing destination that belong to a run. Steps and guards see no others, and a topic that has been
 * recreated under one of these names is another topic.
 *
 * @param ids the id of each topic, by name
 * @param borrowed those of them that the run did not create but may use, by the plan or an operator's waiver; they are never deleted
 * @param pending the names that were free and that the run is about to create
 */
public record OwnedTopics(Map<String, String> ids, Set<String> borrowed, Set<String> pending) {

    private static final NoteKey<OwnedTopics> KEY = new NoteKey<>("kafka/owned-topics", OwnedTopics.class);

    public OwnedTopics {
        ids = Collections.unmodifiableMap(new TreeMap<>(ids));
        borrowed = Collections.unmodifiableSet(new TreeSet<>(borrowed));
        pending = Collections.unmodifiableSet(new TreeSet<>(pending));
    }

    public static OwnedTopics load(RunNotes notes) {
        return notes.find(KEY).orElseGet(() -> new OwnedTopics(Map.of(), Set.of(), Set.of()));
    }

    public void save(RunNotes notes) {
        notes.put(KEY, this);
    }

    public boolean contains(TopicDescription topic) {
        return String.valueOf(topic.topicId()).equals(ids.get(topic.name()));
    }

    /** Lists the names without those of MirrorMaker's own topics. */
    public List<String> listUserTopics() {
        return ids.keySet().stream().filter(InternalTopics::isUserTopic).toList();
    }

    public OwnedTopics withPending(Collection<String> names) {
        return new OwnedTopics(ids, borrowed, Set.copyOf(names));
    }

    public OwnedTopics withTopic(String name, Uuid id, boolean isBorrowed) {
        Map<String, String> newIds = new HashMap<>(ids);
        newIds.put(name, id.toString());
        Set<String> newBorrowed = new HashSet<>(borrowed);
        if (isBorrowed) {
            newBorrowed.add(name);
        } else {
            newBorrowed.remove(name);
        }
        Set<String> newPending = new HashSet<>(pending);
        newPending.remove(name);
        return new OwnedTopics(newIds, newBorrowed, newPending);
    }
}
