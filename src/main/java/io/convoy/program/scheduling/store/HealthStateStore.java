package io.convoy.program.scheduling.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.Json;
import io.convoy.common.database.Sql;
import io.convoy.program.rules.admission.HealthState;
import io.convoy.program.rules.model.HealthCheck;
import io.convoy.program.rules.selection.Selector;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/** Stores the states of the health checks in the caller's transaction. Writers must hold the program's lock. */
@ApplicationScoped
public class HealthStateStore {

    private final Sql sql;

    HealthStateStore(DataSource database) {
        this.sql = new Sql(database);
    }

    public List<HealthState> listStates() {
        return sql.query("select * from health_check order by name", HealthStateStore::readState);
    }

    public void save(HealthState state) {
        HealthCheck check = state.check();
        remove(check.name());
        sql.execute(
                "insert into health_check (name, selector, query, healthy_millis, every_millis, checked_at, problem, held_since,"
                        + " held_because, healthy_since, ignored_until, failed_series) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                check.name(),
                check.select().map(Selector::text).orElse(null),
                check.query(),
                check.healthyForOrDefault().toMillis(),
                check.intervalOrDefault().toMillis(),
                state.checkedAt(),
                state.problem().orElse(null),
                state.failure().map(HealthState.Failure::since).orElse(null),
                state.failure().map(HealthState.Failure::problem).orElse(null),
                state.healthySince().orElse(null),
                state.ignoredUntil().orElse(null),
                Json.write(state.failedSeries()));
    }

    public void remove(String name) {
        sql.execute("delete from health_check where name = ?", name);
    }

    private static HealthState readState(ResultSet row) throws SQLException {
        String heldBecause = row.getString("held_because");
        return new HealthState(
                new HealthCheck(
                        row.getString("name"),
                        Optional.ofNullable(row.getString("selector")).map(Selector::parse),
                        row.getString("query"),
                        Optional.of(Duration.ofMillis(row.getLong("healthy_millis"))),
                        Optional.of(Duration.ofMillis(row.getLong("every_millis")))),
                Sql.readInstant(row, "checked_at").orElseThrow(),
                Optional.ofNullable(row.getString("problem")),
                Sql.readInstant(row, "held_since").map(since -> new HealthState.Failure(since, heldBecause)),
                Sql.readInstant(row, "healthy_since"),
                Sql.readInstant(row, "ignored_until"),
                Json.parse(row.getString("failed_series"))
                        .valueStream()
                        .map(JsonNode::asText)
                        .collect(Collectors.toSet()));
    }
}
