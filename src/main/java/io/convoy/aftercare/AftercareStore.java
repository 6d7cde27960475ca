package io.convoy.aftercare;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.RunId;
import io.convoy.database.Sql;
import io.convoy.execution.run.Run;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Stores the aftercare items. Every method uses the caller's transaction. */
@ApplicationScoped
class AftercareStore {

    /** Selects the items of each cluster's latest migration. The table {@code aftercare} has one row per migration. */
    private static final String CURRENT_ITEMS = """
            select * from aftercare_item i join aftercare a using (run_id)
            where not exists (select from aftercare b where b.cluster = a.cluster and b.moved_at > a.moved_at)
            """;

    private static final String IS_DUE =
            " next_poll <= clock_timestamp() and (claimed_until is null or claimed_until < clock_timestamp())";
    private static final String IN_MILLISECONDS = "clock_timestamp() + cast(? as bigint) * interval '1 millisecond'";

    private final Sql sql;

    /** The columns that a poll's result sets. */
    record PollUpdate(
            AftercareState state,
            String detail,
            List<String> evidence,
            Optional<Double> fraction,
            Duration worked,
            boolean working,
            int errors,
            Optional<Duration> pollAfter) {}

    AftercareStore(DataSource database) {
        this.sql = new Sql(database);
    }

    /** Lists the succeeded runs without aftercare whose clusters are in the inventory, oldest first. */
    List<RunId> listUnopenedRuns() {
        return sql.query("""
                select id from run r where state = 'SUCCEEDED'
                and not exists (select from aftercare where run_id = r.id)
                and exists (select from cluster where name = r.cluster) order by changed_at
                """, row -> new RunId(row.getObject(1, UUID.class)));
    }

    /** Records that the run's aftercare has been created. Returns false if that was recorded before. */
    boolean insertMigration(Run run) {
        return sql.execute(
                        "insert into aftercare values (?, ?, ?) on conflict do nothing",
                        run.id().value(),
                        run.cluster().value(),
                        run.changedAt())
                == 1;
    }

    void insertItem(RunId run, int place, String check, ItemDefinition item, LocalDate due) {
        sql.execute(
                """
                insert into aftercare_item (run_id, id, place, check_name, title, instructions, manual, due, state)
                values (?, ?, ?, ?, ?, ?, ?, ?, 'OPEN')
                """,
                run.value(),
                item.id(),
                place,
                check,
                item.title(),
                item.instructions(),
                item.start() == ItemDefinition.Start.MANUAL,
                due);
    }

    List<StoredItem> listItems() {
        return sql.query(CURRENT_ITEMS + "order by cluster, place", AftercareStore::toItem);
    }

    List<StoredItem> listItems(ClusterName cluster) {
        return sql.query(CURRENT_ITEMS + "and cluster = ? order by place", AftercareStore::toItem, cluster.value());
    }

    /** Lists the items that need a poll, those that have waited longest first. */
    List<StoredItem> listDueItems() {
        return sql.query(
                CURRENT_ITEMS + "and exists (select from cluster c where c.name = a.cluster) and" + IS_DUE
                        + " order by next_poll",
                AftercareStore::toItem);
    }

    /** Returns a number that changes with any item's state or percentage. */
    long hashProgress() {
        return sql.findFirst(
                        "select coalesce(sum(hashtext(concat(run_id, id, state, floor(fraction * 100)))), 0) from aftercare_item",
                        row -> row.getLong(1))
                .orElseThrow();
    }

    /**
     * Serialises the changes to a cluster's items, so that exactly one transaction finds that all of them are now done
     * or waived.
     */
    void lockCluster(ClusterName cluster) {
        sql.execute("select from aftercare where cluster = ? order by run_id for update", cluster.value());
    }

    Optional<StoredItem> find(StoredItem.Key key) {
        return sql.findFirst(
                CURRENT_ITEMS + "and run_id = ? and id = ?",
                AftercareStore::toItem,
                key.run().value(),
                key.id());
    }

    /**
     * Returns whether a done or waived item may still have work running: its check has stored memory, and
     * {@link AftercareCheck#stop} has not succeeded yet.
     */
    boolean isAwaitingStop(StoredItem.Key key) {
        return sql.isTrue(
                "select next_poll is not null and memory is not null from aftercare_item where run_id = ? and id = ?",
                key.run().value(),
                key.id());
    }

    /** Takes a due item for one poll and increments its epoch. Returns false if it is not due or is being polled. */
    boolean claim(StoredItem.Key key, Duration lease) {
        return sql.execute(
                        "update aftercare_item set epoch = epoch + 1, claimed_until = " + IN_MILLISECONDS
                                + " where run_id = ? and id = ? and" + IS_DUE,
                        lease.toMillis(),
                        key.run().value(),
                        key.id())
                == 1;
    }

    /** Extends the claim, unless it has been released or the item has been claimed again. */
    void renewClaim(StoredItem claimed, Duration lease) {
        update(
                claimed,
                "claimed_until = case when claimed_until is not null then " + IN_MILLISECONDS + " end",
                lease.toMillis());
    }

    void releaseClaim(StoredItem claimed) {
        update(claimed, "claimed_until = null");
    }

    boolean saveMemory(StoredItem claimed, @Nullable String memory) {
        return update(claimed, "memory = ?", memory);
    }

    boolean savePoll(StoredItem claimed, PollUpdate poll, Instant now) {
        return update(
                claimed,
                "state = ?, detail = ?, evidence = ?, fraction = ?, worked_millis = ?, working = ?, errors = ?,"
                        + " checked_at = ?, next_poll = " + IN_MILLISECONDS,
                poll.state().name(),
                withoutNul(poll.detail()),
                withoutNul(String.join("\n", poll.evidence())),
                poll.fraction().orElse(null),
                poll.worked().toMillis(),
                poll.working(),
                poll.errors(),
                now,
                poll.pollAfter().map(Duration::toMillis).orElse(null));
    }

    /**
     * Stores the result of {@link AftercareCheck#stop}. If an operator has changed the item's state during that call,
     * the time of the next poll is kept, so that the new state is acted on.
     */
    void saveStop(StoredItem claimed, List<String> evidence, Optional<Duration> retryAfter) {
        update(
                claimed,
                "evidence = ?, next_poll = case when state <> ? then next_poll else " + IN_MILLISECONDS + " end",
                withoutNul(String.join("\n", evidence)),
                claimed.state().name(),
                retryAfter.map(Duration::toMillis).orElse(null));
    }

    /** Changes the state on an operator's request. */
    void saveState(StoredItem.Key key, AftercareState state, String detail, boolean needsPoll) {
        sql.execute(
                "update aftercare_item set state = ?, detail = ?, working = false, errors = 0, next_poll = "
                        + (needsPoll ? "clock_timestamp()" : "null") + " where run_id = ? and id = ?",
                state.name(),
                detail,
                key.run().value(),
                key.id());
    }

    void saveDecision(StoredItem.Key key, Actor actor, Instant now) {
        sql.execute(
                "update aftercare_item set decided_by = ?, decided_at = ? where run_id = ? and id = ?",
                actor.name(),
                now,
                key.run().value(),
                key.id());
    }

    void clearResults(StoredItem.Key key) {
        sql.execute("""
                update aftercare_item set evidence = '', fraction = null, worked_millis = 0, checked_at = null,
                decided_by = null, decided_at = null, memory = null, epoch = epoch + 1 where run_id = ? and id = ?
                """, key.run().value(), key.id());
    }

    void saveAssignment(StoredItem.Key key, Optional<String> owner, LocalDate due) {
        sql.execute(
                "update aftercare_item set owner = ?, due = ? where run_id = ? and id = ?",
                owner.orElse(null),
                due,
                key.run().value(),
                key.id());
    }

    private boolean update(StoredItem claimed, String assignments, @Nullable Object... values) {
        List<@Nullable Object> parameters = new ArrayList<>(Arrays.asList(values));
        parameters.addAll(List.of(claimed.key().run().value(), claimed.key().id(), claimed.epoch()));
        return sql.execute(
                        "update aftercare_item set " + assignments + " where run_id = ? and id = ? and epoch = ?",
                        parameters.toArray())
                == 1;
    }

    /** Removes the one character that PostgreSQL refuses in text. */
    private static String withoutNul(String text) {
        return text.replace("\0", "");
    }

    private static StoredItem toItem(ResultSet row) throws SQLException {
        return new StoredItem(
                new StoredItem.Key(new RunId(row.getObject("run_id", UUID.class)), row.getString("id")),
                new ClusterName(row.getString("cluster")),
                Sql.readInstant(row, "moved_at").orElseThrow(),
                row.getString("check_name"),
                row.getString("title"),
                row.getString("instructions"),
                row.getBoolean("manual"),
                Optional.ofNullable(row.getString("owner")),
                row.getObject("due", LocalDate.class),
                AftercareState.valueOf(row.getString("state")),
                row.getString("detail"),
                row.getString("evidence").lines().toList(),
                Optional.ofNullable(row.getObject("fraction", Double.class)),
                Duration.ofMillis(row.getLong("worked_millis")),
                row.getBoolean("working"),
                Sql.readInstant(row, "checked_at"),
                Optional.ofNullable(row.getString("decided_by")),
                Sql.readInstant(row, "decided_at"),
                Optional.ofNullable(row.getString("memory")),
                row.getInt("errors"),
                row.getLong("epoch"));
    }
}
