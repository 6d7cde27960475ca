package io.convoy.common.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.OldDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A database that answers nothing for a second is given up here, and a large one takes two for its migration. */
@Tag("slow")
class FlywayTimeoutCustomizerTest {

    @Test
    void onlyMigrationsAreExemptFromTheNetworkTimeout() throws Exception {
        OldDatabase database = new OldDatabase("patient_" + System.nanoTime(), "1");

        try (Connection usual = database.dataSourceWithTimeout(1).getConnection()) {
            assertThatThrownBy(() -> sleep(usual)).isInstanceOf(SQLException.class);
        }

        FluentConfiguration patient = slow(database);
        new FlywayTimeoutCustomizer().customize(patient);
        assertThat(patient.load().migrate().migrationsExecuted).isEqualTo(1);
    }

    private static FluentConfiguration slow(OldDatabase database) {
        return Flyway.configure()
                .dataSource(database.dataSourceWithTimeout(1))
                .locations(new String[0])
                .ignoreMigrationPatterns("*:*")
                .javaMigrations(new Slow());
    }

    private static final class Slow implements JavaMigration {
        @Override
        public MigrationVersion getVersion() {
            return MigrationVersion.fromVersion("9999");
        }

        @Override
        public String getDescription() {
            return "slow";
        }

        @Override
        public Integer getChecksum() {
            return 1;
        }

        @Override
        public boolean canExecuteInTransaction() {
            return true;
        }

        @Override
        public void migrate(Context context) throws SQLException {
            sleep(context.getConnection());
        }
    }

    private static void sleep(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("select pg_sleep(2)");
        }
    }
}
