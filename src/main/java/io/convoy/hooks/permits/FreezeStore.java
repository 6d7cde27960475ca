package io.convoy.hooks.permits;

import io.convoy.audit.PartialReadResult;
import io.convoy.audit.Unreadable;
import io.convoy.audit.UnreadableRowSource;
import io.convoy.base.ClusterName;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Stores runs' schema freezes in PostgreSQL. Every method joins the caller's transaction. */
@ApplicationScoped
public class FreezeStore implements PanacheRepositoryBase<FreezeRow, String>, UnreadableRowSource {

    /** One query covers operators' freezes too, because it runs up to fifty times a second. */
    private static final String STAMPS = """
            select cluster, concat(run, '/', state, '/', version) from schema_freeze
            union all
            select cluster, concat(set_at, '/', ends_at) from operator_freeze
            order by 2
            """;

    private final Event<PermissionChanged> changes;

    FreezeStore(Event<PermissionChanged> changes) {
        this.changes = changes;
    }

    public Optional<SchemaFreeze> of(ClusterName cluster) {
        return findByIdOptional(cluster.value()).map(row -> row.isReadable() ? row.freeze() : row.strictest());
    }

    public List<SchemaFreeze> all() {
        return sifted().values();
    }

    /** Returns a token for each frozen cluster that changes whenever one of its freezes changes. */
    Map<ClusterName, String> stamps() {
        List<?> rows = getEntityManager().createNativeQuery(STAMPS).getResultList();
        return rows.stream()
                .map(Object[].class::cast)
                .collect(Collectors.toMap(
                        row -> new ClusterName((String) row[0]), row -> (String) row[1], String::concat));
    }

    @Override
    public List<Unreadable> findUnreadableRows() {
        return sifted().unreadable();
    }

    private PartialReadResult<SchemaFreeze> sifted() {
        return PartialReadResult.readRows("freeze", list("order by cluster").stream(), row -> row.cluster, FreezeRow::freeze);
    }

    public void insert(SchemaFreeze freeze) {
        persist(new FreezeRow(freeze));
        flush();
        changes.fire(new PermissionChanged(freeze.cluster()));
    }

    /**
     * Stores a freeze that has made exactly one state transition since it was read. Throws if the stored version has
     * changed meanwhile.
     */
    public void write(SchemaFreeze moved) {
        int written = update(
                "state = ?1, enforcedAt = ?2, version = ?3 where cluster = ?4 and version = ?5",
                moved.state().name(),
                moved.enforcedAt().orElse(null),
                moved.version(),
                moved.cluster().value(),
                moved.version() - 1);
        checkWritten(moved, written);
    }

    public void remove(SchemaFreeze freeze) {
        checkWritten(
                freeze,
                Math.toIntExact(
                        delete("cluster = ?1 and version = ?2", freeze.cluster().value(), freeze.version())));
    }

    private void checkWritten(SchemaFreeze freeze, int written) {
        if (written == 0) {
            throw new IllegalStateException(
                    "The schema freeze of " + freeze.cluster() + " was changed by someone else meanwhile");
        }
        changes.fire(new PermissionChanged(freeze.cluster()));
    }
}
