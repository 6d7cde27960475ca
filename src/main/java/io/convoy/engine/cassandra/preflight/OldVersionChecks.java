package io.convoy.engine.cassandra.preflight;

import io.convoy.engine.cassandra.model.ClientName;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.migration.plan.model.Finding;
import java.util.List;
import java.util.stream.Stream;

/** Says where the schema freeze, the passes and the checks for clients are weaker on Cassandra 4.0 and 3.11 than on later versions. */
final class OldVersionChecks {

    static final List<PreflightCheck> ALL = List.of(
            OldVersionChecks::checkFreeze,
            OldVersionChecks::checkClientDetection,
            OldVersionChecks::checkValidationLimit);

    private static final String RECOVERY =
            " If a table is truncated or created again during the copy, Convoy deletes its whole keyspace on the new nodes and copies it again.";

    private OldVersionChecks() {}

    private static Stream<Finding> checkFreeze(DatacenterMigration migration, Topology topology) {
        if (migration.sourceHas(NodeFeature.GUARDRAILS)) {
            return Stream.empty();
        }
        String protection = migration.revokesDropPermissions()
                ? "This Cassandra version has no guardrails, so the freeze revokes every role's DROP permissions and restores them"
                        + " afterwards. That also refuses DROP TYPE. It cannot refuse TRUNCATE, which needs only MODIFY; DROP MATERIALIZED VIEW, which"
                        + " needs only ALTER; anything that a superuser does; or the drop of a new table by its creator in the few seconds"
                        + " before Convoy revokes that permission too."
                : "This Cassandra version has no guardrails, and without CassandraAuthorizer Convoy cannot revoke DROP. The nodes refuse"
                        + " nothing during the freeze.";
        return Stream.of(
                PreflightCheck.warning(
                        "schema freeze",
                        protection + RECOVERY,
                        "Have every job that drops or truncates tables ask Convoy for a permit, or stop these jobs during the freeze."));
    }

    private static Stream<Finding> checkClientDetection(DatacenterMigration migration, Topology topology) {
        if (!migration.sourceHas(NodeFeature.CLIENT_LIST)) {
            return Stream.of(
                    PreflightCheck.warning(
                            "client detection",
                            "Cassandra 3.11 only counts its connections, so this plan lists no clients, drivers or connected superusers. Every connection"
                                    + " that is not this Convoy server's counts as the client '"
                                    + ClientName.UNIDENTIFIED + "', also those of tools and idle pools."
                                    + " Writes are counted for all tables together, so those of tools count too.",
                            "Before the run, have the owners check that every client names " + migration.source()
                                    + " as its local datacenter; gocql also needs a HostFilter. Move tools such as Reaper with the applications."),
                    PreflightCheck.warning(
                            "consistency levels",
                            "Cassandra 3.11 does not count writes by table, so Convoy cannot tell an application's writes at ONE from Cassandra's own,"
                                    + " and does not report them. It can only estimate the tools' share of the writes at other levels.",
                            "Have the owners check that their clients write at LOCAL_ONE or LOCAL_QUORUM."));
        }
        return migration.sourceHas(NodeFeature.CLIENT_APPLICATION_NAMES)
                ? Stream.empty()
                : Stream.of(PreflightCheck.note(
                        "client detection",
                        "Cassandra 4.0 does not report application names. Clients with the same role and driver count as one, and a tool is"
                                + " recognised only by its role.",
                        "Give each application and each tool its own role before you waive a client."));
    }

    private static Stream<Finding> checkValidationLimit(DatacenterMigration migration, Topology topology) {
        return ValidationLimit.find(migration).stream()
                .map(limit -> PreflightCheck.note(
                        "passes",
                        "Cassandra 3.11 reads the data of a pass under the limit of compactions, which is " + limit
                                + " a second. The estimates give the pass all of it. Busy nodes can take twice as long, and their compactions slow down.",
                        "If the disks allow it, raise " + ValidationLimit.SETTING
                                + " on the old nodes, and plan again."));
    }
}
