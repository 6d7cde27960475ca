package io.convoy.program.aftercare;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.migration.aftercare.AftercareSettings;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.config.Config;

/** The aftercare item whose program takes a backup and verifies it by a restore. */
@Singleton
class BackupCheck extends ProgramCheck {

    private final Duration dueAfter;

    @Inject
    BackupCheck(AftercareSettings settings, Config config, ObjectMapper json) {
        this(settings.backupDueAfter(), config, json);
    }

    BackupCheck(Duration dueAfter, Config config, ObjectMapper json) {
        super("backup", config, json);
        this.dueAfter = dueAfter;
    }

    @Override
    public String name() {
        return "backup";
    }

    /** Every Cassandra cluster needs a backup. A Kafka cluster often has none. */
    @Override
    public List<ItemDefinition> defineItems(MovedCluster cluster) {
        boolean needsBackup = cluster.after().kind() == ClusterKind.CASSANDRA || selectsProgram(cluster.after());
        return needsBackup && !cluster.isSimulated()
                ? List.of(new ItemDefinition(
                        name(),
                        "Backup and restore",
                        "Point the backups at the new nodes, then start this item to take a backup and restore it.",
                        dueAfter,
                        chooseStart(cluster)))
                : List.of();
    }
}
