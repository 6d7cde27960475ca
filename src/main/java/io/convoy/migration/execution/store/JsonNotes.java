package io.convoy.migration.execution.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Gives access to a run's notes (the records that it stores across steps) during one poll or transaction. They are
 * loaded lazily from JSON, and changes are buffered until the caller saves them.
 */
public final class JsonNotes implements RunNotes {

    private final Function<String, Map<String, String>> storedByPrefix;
    private final Set<String> loadedPrefixes = new HashSet<>();
    private final Map<String, String> stored = new HashMap<>();
    private final Map<String, Optional<String>> changes = new HashMap<>();
    private final List<AuditEvent> auditEvents = new ArrayList<>();

    /** An audit entry that is written when the poll is settled. */
    public record AuditEvent(String action, Map<String, ?> details) {}

    /**
     * Creates notes that are loaded on demand.
     *
     * @param storedByPrefix reads the stored JSON of the notes whose keys start with a prefix, by key
     */
    public JsonNotes(Function<String, Map<String, String>> storedByPrefix) {
        this.storedByPrefix = storedByPrefix;
    }

    /** Returns empty notes that are not backed by the database. */
    public static JsonNotes empty() {
        return new JsonNotes(prefix -> Map.of());
    }

    @Override
    public synchronized <N extends Record> Optional<N> find(NoteKey<N> key) {
        Optional<String> change = changes.get(key.text());
        return (change != null ? change : findStored(key.text())).flatMap(json -> readValid(json, key));
    }

    @Override
    public synchronized <N extends Record> List<N> findAll(NoteKey<N> parent) {
        return listCurrent(parent.childPrefix()).values().stream()
                .flatMap(json -> readValid(json, parent).stream())
                .toList();
    }

    @Override
    public synchronized <N extends Record> void put(NoteKey<N> key, N note) {
        changes.put(key.text(), Optional.of(JsonStepMemory.write(note)));
    }

    @Override
    public synchronized void remove(NoteKey<?> key) {
        changes.put(key.text(), Optional.empty());
    }

    /**
     * Returns the unsaved changes as JSON by note key. An empty value means that the note is to be deleted. A note
     * whose new value is known to equal the stored one is left out.
     */
    synchronized Map<String, Optional<String>> changes() {
        Map<String, Optional<String>> unsaved = new HashMap<>(changes);
        unsaved.entrySet()
                .removeIf(change ->
                        change.getValue().isPresent() && change.getValue().get().equals(stored.get(change.getKey())));
        return unsaved;
    }

    @Override
    public synchronized void recordAudit(String action, Map<String, ?> details) {
        auditEvents.add(new AuditEvent(action, details));
    }

    public synchronized List<AuditEvent> listAuditEvents() {
        return List.copyOf(auditEvents);
    }

    public boolean hasChanges() {
        return !changes().isEmpty();
    }

    /** Hides the proofs from before a restore. They stay stored, as they do in the runs that earlier releases have restored. */
    private <N extends Record> Optional<N> readValid(String json, NoteKey<N> key) {
        N note = read(json, key.type());
        Optional<Instant> restoredAt = key.proofFilter().flatMap(filter -> RestoredRecord.findTime(this));
        return restoredAt.isPresent()
                ? key.proofFilter().orElseThrow().removeProofsBefore(note, restoredAt.get())
                : Optional.of(note);
    }

    private Optional<String> findStored(String key) {
        load(key);
        return Optional.ofNullable(stored.get(key));
    }

    private void load(String prefix) {
        if (loadedPrefixes.stream().noneMatch(prefix::startsWith)) {
            stored.putAll(storedByPrefix.apply(prefix));
            loadedPrefixes.add(prefix);
        }
    }

    private Map<String, String> listCurrent(String prefix) {
        load(prefix);
        Map<String, String> current = new TreeMap<>(stored);
        changes.forEach((key, json) -> current.compute(key, (unusedKey, previous) -> json.orElse(null)));
        current.keySet().removeIf(key -> !key.startsWith(prefix));
        return current;
    }

    static <N> N read(String json, Class<N> type) {
        try {
            return JsonStepMemory.read(json, type).orElseThrow();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("A stored note of this run is not a valid " + type.getSimpleName(), e);
        }
    }
}
