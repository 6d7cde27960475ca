package io.convoy.migration.webhook.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.common.database.Sql;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class DeliveryRetentionTest {
    @Inject
    DeliveryRetention retention;

    @Inject
    DataSource database;

    @Test
    void ofOldDeliveriesOnlyTheLastAttemptOfARunsMessageStays() {
        Sql sql = new Sql(database);
        sql.execute("""
                insert into hook_delivery (message, attempt, sent_at, run, type, subject, receiver, said)
                select message, attempt, now() - days * interval '1 day', case when message = 'gate' then ?::uuid end, '', '', 'retention', ''
                from (values ('gate', 1, 32), ('gate', 2, 31), ('old', 1, 31), ('new', 1, 29), ('new', 2, 1)) sent (message, attempt, days)
                """, UUID.randomUUID());

        retention.deleteOldRows();

        assertThat(sql.query(
                        "delete from hook_delivery where receiver = 'retention' returning message || attempt",
                        row -> row.getString(1)))
                .containsExactlyInAnyOrder("gate2", "new1", "new2");
    }
}
