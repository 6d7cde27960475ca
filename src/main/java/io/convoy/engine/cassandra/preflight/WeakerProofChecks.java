package io.convoy.engine.cassandra.preflight;

import io.convoy.engine.cassandra.model.CassandraVersion;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.migration.plan.model.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** States which proofs are weaker on the cluster's Cassandra version, because its nodes report less. */
final class WeakerProofChecks {
    static final List<PreflightCheck> ALL = List.of(WeakerProofChecks::describeWeakerProofs);

    private WeakerProofChecks() {}

    private static Stream<Finding> describeWeakerProofs(DatacenterMigration migration, Topology topology) {
        String release = new TargetSettings(migration).sourceVersion();
        if (CassandraVersion.findUnsupportedReason(release).isPresent()) {
            return Stream.empty();
        }
        CassandraVersion version = CassandraVersion.parse(release);
        String name = "Cassandra " + version.major() + "." + version.minor();
        List<Finding> findings = new ArrayList<>();
        if (!version.has(NodeFeature.STREAM_HISTORY)) {
            findings.add(PreflightCheck.note(
                    "proof of the rebuild",
                    name
                            + " keeps no record of ended streams. Convoy relies on the ranges that a new node has recorded, and copies them again if the outcome is unknown.",
                    "Do not run 'nodetool rebuild' on the new nodes during the move."));
        }
        if (!version.has(NodeFeature.PENDING_HINTS)) {
            findings.add(PreflightCheck.note(
                    "proof of hint delivery",
                    name
                            + " does not list its pending hints. Convoy infers them from the counters of written and delivered hints, and takes those that were never delivered as a reason for a pass.",
                    "Do not pause or truncate hints during the move."));
        }
        if (!version.has(NodeFeature.PAXOS_REPAIR) && migration.hasTransactions()) {
            findings.add(
                    PreflightCheck.warning(
                            "lightweight transactions",
                            name
                                    + " has no Paxos repair. While the clients are stopped, Convoy instead scans system.paxos on every node and reads each unfinished partition at LOCAL_SERIAL.",
                            "Check the size of system.paxos with 'nodetool tablestats', and allow for its scan in the downtime."));
        }

        if (!version.has(NodeFeature.ALL_SETTINGS)) {
            findings.add(
                    PreflightCheck.warning(
                            "settings of the new nodes",
                            name
                                    + " reports only a few settings. Convoy neither copies nor checks the others, among them encryption, storage_port, role_manager, commitlog_sync, commitlog_segment_size_in_mb, cdc_enabled, enable_user_defined_functions and the seeds. It takes any authorizer for CassandraAuthorizer.",
                            "Copy what the old nodes' cassandra.yaml sets into target.settings, except addresses, seeds and tokens."));
        } else if (migration.sourceSettings().isUnreported("client_encryption_options.keystore")
                && usesEncryption(migration.sourceSettings())) {
            findings.add(PreflightCheck.warning(
                    "settings of the new nodes",
                    name
                            + " does not report its keystores, truststores and key providers, so Convoy neither copies nor checks them.",
                    "Set them in target.settings."));
        }
        return findings.stream();
    }

    private static boolean usesEncryption(EffectiveSettings settings) {
        return settings.hasValue("client_encryption_options.enabled", "true")
                || settings.hasValue("transparent_data_encryption_options.enabled", "true")
                || !settings.hasValue("server_encryption_options.internode_encryption", "none");
    }
}
