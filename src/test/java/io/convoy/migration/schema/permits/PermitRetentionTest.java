package io.convoy.migration.schema.permits;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.common.database.Sql;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class PermitRetentionTest {
    @Inject
    PermitRetention retention;

    @Inject
    DataSource database;

    @Test
    void onlyPermitsThatEndedLongAgoAreDeleted() {
        Sql sql = new Sql(database);
        sql.execute("""
                insert into schema_permit
                select gen_random_uuid(), 'retention', days, 'ann', now() - interval '40 days', now() - days * interval '1 day'
                from unnest(array[-1, 29, 31]) days
                """);

        retention.deleteOldRows();

        assertThat(sql.query(
                        "delete from schema_permit where cluster = 'retention' returning purpose",
                        row -> row.getString(1)))
                .containsExactlyInAnyOrder("-1", "29");
    }
}
