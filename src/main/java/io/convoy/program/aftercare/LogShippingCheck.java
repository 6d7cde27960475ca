package io.convoy.program.aftercare;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.migration.aftercare.AftercareSettings;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.config.Config;

/** The aftercare item whose program checks that the new nodes' logs and audit logs reach their destination. */
@Singleton
class LogShippingCheck extends ProgramCheck {

    private final Duration dueAfter;
    private final ExportCoverage exports;

    @Inject
    LogShippingCheck(AftercareSettings settings, ExportCoverage exports, Config config, ObjectMapper json) {
        this(settings.logDueAfter(), exports, config, json);
    }

    LogShippingCheck(Duration dueAfter, ExportCoverage exports, Config config, ObjectMapper json) {
        super("log", config, json);
        this.dueAfter = dueAfter;
        this.exports = exports;
    }

    @Override
    public String name() {
        return "logs";
    }

    @Override
    public List<ItemDefinition> defineItems(MovedCluster cluster) {
        return !cluster.isSimulated() && (selectsProgram(cluster.after()) || exports.covers(cluster.after()))
                ? List.of(new ItemDefinition(
                        name(),
                        "Log and audit-log shipping",
                        "Ship the logs and audit logs of the new nodes, then start this item to check that they arrive.",
                        dueAfter,
                        chooseStart(cluster)))
                : List.of();
    }
}
