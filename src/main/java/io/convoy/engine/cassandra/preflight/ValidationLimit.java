package io.convoy.engine.cassandra.preflight;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.model.NodeFeature;
import java.util.Optional;

/** Finds the limit under which the nodes of Cassandra 3.11 build Merkle trees. Later versions have none. */
final class ValidationLimit {

    static final String SETTING = "compaction_throughput_mb_per_sec";

    private ValidationLimit() {}

    /** The value 0 switches the limit off. */
    static Optional<ByteSize> find(DatacenterMigration migration) {
        return migration.sourceHas(NodeFeature.UNTHROTTLED_VALIDATION)
                ? Optional.empty()
                : migration
                        .sourceSettings()
                        .find(SETTING)
                        .filter(value -> value.matches("\\d{1,9}"))
                        .map(Long::parseLong)
                        .filter(mebibytes -> mebibytes > 0)
                        .map(mebibytes -> new ByteSize(mebibytes << 20));
    }
}
