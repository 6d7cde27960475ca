package io.convoy.migration.execution.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.OldDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an older Convoy that continues its runs and a new one that upgrades the database do not deadlock. */
@Tag("slow")
class BusyUpgradeTest {

    private static final String WAITS =
            "select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";

    /**
     * The old instance has an open transaction when the upgrade starts, and then continues it.
     *
     * @param version the schema version that the old instance knows
     */
    @ParameterizedTest
    @CsvSource({
        "31, select count(*) from step_attempt, update run set epoch = epoch + 1",
        "41, update run set epoch = epoch + 1, select count(*) from step_attempt",
        "41, select count(*) from run_watch, select count(*) from run",
        "41, select count(*) from run, select count(*) from run_watch"
    })
    void anOldTransactionAndTheUpgradeBothFinish(String version, String first, String then) throws Exception {
        OldDatabase database = new OldDatabase("busy_" + System.nanoTime(), version);
        try (Connection old = database.connect();
                Connection onlooker = database.connect()) {
            old.setAutoCommit(false);
            execute(old, first);
            CompletableFuture<Void> upgrade = CompletableFuture.runAsync(database::upgrade);
            Awaitility.await().atMost(1, TimeUnit.MINUTES).until(() -> upgrade.isDone() || count(onlooker, WAITS) > 0);

            execute(old, then);
            old.commit();

            assertThat(upgrade).succeedsWithin(1, TimeUnit.MINUTES);
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static long count(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            rows.next();
            return rows.getLong(1);
        }
    }
}
