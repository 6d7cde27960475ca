package io.convoy.migration.execution.store;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.notes.NoteKey;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Stores the notes of runs in PostgreSQL. A note is a record that a run keeps across its steps. */
@ApplicationScoped
public class NoteStore implements PanacheRepositoryBase<NoteRow, NoteRow.Key> {

    /**
     * Opens the records (notes) that a run keeps across its steps. They can be read outside a transaction; changes
     * persist only once they are {@linkplain #save saved}.
     */
    public JsonNotes open(RunId run) {
        return new JsonNotes(prefix -> readByPrefix(run, prefix));
    }

    @Transactional
    Map<String, String> readByPrefix(RunId run, String prefix) {
        return list("key.run = ?1 and locate(?2, key.name) = 1", run.value(), prefix).stream()
                .collect(Collectors.toMap(row -> row.key.name(), row -> row.note));
    }

    /** Lists the notes with these keys of all runs of the cluster, in the caller's transaction. */
    public <N extends Record> List<N> listByCluster(ClusterName cluster, List<NoteKey<N>> keys) {
        return list(
                        "key.name in ?1 and key.run in (select r.id from RunRow r where r.cluster = ?2)",
                        keys.stream().map(NoteKey::text).toList(),
                        cluster.value())
                .stream()
                .map(row -> JsonNotes.read(row.note, keys.get(0).type()))
                .toList();
    }

    /** Lists the clusters of which a run has one of the notes and that note meets the condition, in the caller's transaction. */
    public <N extends Record> List<ClusterName> listClustersWith(List<NoteKey<N>> keys, Predicate<N> condition) {
        return getEntityManager()
                .createQuery(
                        "select r.cluster, n.note from RunRow r, NoteRow n where n.key.run = r.id and n.key.name in ?1",
                        Object[].class)
                .setParameter(1, keys.stream().map(NoteKey::text).toList())
                .getResultList()
                .stream()
                .filter(row -> mayMeet(condition, (String) row[1], keys.get(0)))
                .map(row -> new ClusterName((String) row[0]))
                .toList();
    }

    /** An unreadable note counts, so that it affects only the later reads of its own cluster. */
    private static <N extends Record> boolean mayMeet(Predicate<N> condition, String note, NoteKey<N> key) {
        try {
            return condition.test(JsonNotes.read(note, key.type()));
        } catch (RuntimeException e) {
            return true;
        }
    }

    /** Writes the changes in the caller's transaction. */
    public void save(RunId run, JsonNotes notes) {
        notes.changes().forEach((name, json) -> {
            NoteRow.Key key = new NoteRow.Key(run.value(), name);
            json.ifPresentOrElse(text -> getEntityManager().merge(new NoteRow(key, text)), () -> deleteById(key));
        });
    }
}
