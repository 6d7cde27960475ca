package io.convoy;

import io.convoy.common.database.Sql;
import io.quarkus.arc.Arc;
import io.quarkus.test.junit.callback.QuarkusTestBeforeClassCallback;
import javax.sql.DataSource;

/**
 * Removes the clusters of earlier Quarkus test classes, except those with an active run. The classes share one server,
 * which would otherwise probe, schedule and render hundreds of leftover clusters.
 */
public final class InventoryCleanup implements QuarkusTestBeforeClassCallback {
    @Override
    public void beforeClass(Class<?> testClass) {
        Sql sql = new Sql(Arc.container().select(DataSource.class).get());
        sql.execute("delete from cluster where name not in (select cluster from run "
                + "where state not in ('SUCCEEDED', 'ROLLED_BACK', 'ABANDONED'))");
    }
}
