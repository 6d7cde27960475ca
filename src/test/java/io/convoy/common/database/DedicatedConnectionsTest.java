package io.convoy.common.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.convoy.PostgresForTests;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

/** Uses the real pool with a single place, so that one leaked connection makes the next request fail. */
@Tag("slow")
class DedicatedConnectionsTest {

    private AgroalDataSource pool;

    @BeforeEach
    void openPool() throws SQLException {
        String url = new PostgresForTests().start().get("quarkus.datasource.jdbc.url");
        pool = AgroalDataSource.from(
                new AgroalDataSourceConfigurationSupplier().connectionPoolConfiguration(settings -> settings.maxSize(1)
                        .acquisitionTimeout(Duration.ofMinutes(1))
                        .connectionFactoryConfiguration(factory -> factory.jdbcUrl(url))));
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    @Test
    void aDiscardedConnectionFreesItsPlaceAndEndsItsSession() throws SQLException {
        Connection connection = DedicatedConnections.open(pool);
        int session = connection.unwrap(PGConnection.class).getBackendPID();

        DedicatedConnections.discard(connection);

        await().atMost(Duration.ofMinutes(1))
                .until(() -> queryNumber("select count(*) from pg_stat_activity where pid = " + session) == 0);
    }

    @Test
    void aConnectionThatTheDatabaseHasEndedFreesItsPlaceAndIsNotReused() throws SQLException {
        Connection connection = DedicatedConnections.open(pool);
        try (Statement statement = connection.createStatement()) {
            assertThatThrownBy(() -> statement.execute("select pg_terminate_backend(pg_backend_pid())"))
                    .isInstanceOf(SQLException.class);
        }

        DedicatedConnections.discard(connection);

        assertThat(queryNumber("select 1")).isEqualTo(1);
    }

    private int queryNumber(String select) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(select)) {
            row.next();
            return row.getInt(1);
        }
    }
}
