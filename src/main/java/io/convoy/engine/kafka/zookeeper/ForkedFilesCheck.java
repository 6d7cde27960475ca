package io.convoy.engine.kafka.zookeeper;

import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.plan.model.KafkaStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Defines the aftercare item that removes other tenants' data from the disks of a forked ensemble. Deleted znodes stay in
 * earlier snapshots and logs, and by default ZooKeeper purges none.
 */
@Singleton
final class ForkedFilesCheck implements AftercareCheck {

    /** The epoch files stay, because they hold the server's promises to earlier leaders. */
    static final String PURGE_COMMAND = "rm -f version-2/snapshot.* version-2/log.*";

    private static final Duration DUE_AFTER = Duration.ofDays(7);
    private static final int MIN_SERVERS = 3;

    @Override
    public String name() {
        return "leftovers-zookeeper-files";
    }

    @Override
    public List<ItemDefinition> defineItems(MovedCluster cluster) {
        return cluster.listSteps(KafkaStep.CleanMetadata.class)
                .limit(1)
                .map(step -> new ItemDefinition(
                        "zookeeper-files",
                        "Purge of the new ZooKeeper servers' files",
                        "Their snapshots and logs still hold all that was in the old ensemble. If it had no other user, confirm this item. "
                                + describePurge(step.servers().size()),
                        DUE_AFTER,
                        ItemDefinition.Start.MANUAL))
                .toList();
    }

    private static String describePurge(int servers) {
        return servers < MIN_SERVERS
                ? "Otherwise grow the ensemble to three servers first, because it cannot spare one. Then follow the aftercare guide."
                : "Otherwise take ONE new server at a time: wait until mntr on the leader shows zk_synced_followers "
                        + (servers - 1) + ", stop the server, run '" + PURGE_COMMAND
                        + "' in its dataDir and any dataLogDir, and start it.";
    }

    @Override
    public CheckResult poll(ItemContext context) {
        return new CheckResult.Open(
                "Convoy cannot check this item. Confirm it when it is done", List.of(), Optional.empty());
    }
}
