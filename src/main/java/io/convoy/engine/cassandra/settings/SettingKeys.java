package io.convoy.engine.cassandra.settings;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.convoy.inventory.model.Provisioning;
import java.util.Map;
import java.util.regex.Pattern;

/** Classifies the keys of {@code system_views.settings} in Cassandra 3.11 to 5.0. Nested keys are joined by dots. */
public final class SettingKeys {

    public static final String AUTHENTICATOR = "authenticator";
    public static final String SNITCH = "endpoint_snitch";
    public static final String TOKENS = "num_tokens";
    public static final String NATIVE_PORT = "native_transport_port";

    /**
     * The settings that name an authentication or authorisation class, each with its default. Their value is a plain
     * class name in Cassandra 4.1, and a class name with optional parameters in 5.0.
     */
    static final Map<String, String> AUTH_CLASSES = Map.of(
            AUTHENTICATOR,
            "AllowAllAuthenticator",
            "authorizer",
            "AllowAllAuthorizer",
            "role_manager",
            "CassandraRoleManager",
            "network_authorizer",
            "AllowAllNetworkAuthorizer",
            "cidr_authorizer",
            "AllowAllCIDRAuthorizer",
            "internode_authenticator",
            "AllowAllInternodeAuthenticator");

    /**
     * Matches the deprecated names, such as those ending in {@code _in_ms}, that {@code system_views.settings} lists
     * next to the current ones. Cassandra does not start if {@code cassandra.yaml} has a setting under both names.
     */
    private static final Pattern FORMER_NAME = anyOf(
            "(?!block_for_peers_|commitlog_sync_batch_).*_in_(ms|secs?|minutes|bytes|kb|mb)(_per_ip)?",
            ".*_(mb|megabits)_per_sec",
            "enable_.*",
            "(audit_logging|server_encryption|transparent_data_encryption)_options_.*",
            "tracetype_.*",
            "user_defined_function_(warn|fail)_timeout",
            "cache_load_timeout_seconds",
            "cdc_free_space_check_interval_ms",
            "compaction_large_partition_warning_threshold_mb",
            "cross_node_timeout",
            "prepared_statements_cache_size_mb");

    /**
     * Matches the settings that depend on the host. For these, {@code system_views.settings} shows the value that the
     * node computed at startup, and does not tell whether it is a default or was set explicitly.
     */
    private static final Pattern HOST_SPECIFIC = anyOf(
            // These settings hold the node's identity and network addresses.
            "(listen|rpc|broadcast|broadcast_rpc)_(address|interface|interface_prefer_ipv6)",
            "listen_on_broadcast_address",
            "seeds|seed_provider\\..*|initial_token|auto_bootstrap",
            // These settings hold paths on the host.
            ".*_(directory|directories|dir)|heap_dump_path|.*\\.archive_command",
            ".*\\.(keystore|truststore|outbound_keystore)",
            // Cassandra derives the defaults of these settings from the heap size.
            "(file|networking|key|counter|paxos|prepared_statements)_cache_size",
            "memtable_(heap|offheap)_space|index_summary_capacity|repair_session_space",
            "native_transport_max_(message_size|request_data_in_flight.*)",
            // Cassandra derives the defaults of these settings from the host's cores and disks.
            "available_processors|concurrent_(compactors|validations)|repair_command_pool_size|paxos_repair_parallelism",
            "memtable_(flush_writers|cleanup_threshold)|(commitlog|cdc)_total_space|data_disk_usage_max_disk_size",
            "(commitlog_)?disk_access_mode|disk_optimization_strategy|file_cache_round_up",
            // These are the names of such settings before Cassandra 4.1, unless they only add a unit.
            "native_transport_max_concurrent_requests_in_bytes.*|prepared_statements_cache_size_mb|repair_session_max_tree_depth");

    private static final Pattern CRITICAL = anyOf(
            // If new nodes differ from the old ones in these settings, they may grant unintended access or lock clients
            // out.
            "(" + String.join("|", AUTH_CLASSES.keySet()) + ")(\\..*)?",
            "(client|server)_encryption_options\\.(enabled|internode_encryption|optional|require_.*)",
            "(transparent_data_encryption|audit_logging)_options\\.enabled",
            "traverse_auth_from_root|dynamic_data_masking_enabled|partition_denylist_enabled",
            "allow_(extra_)?insecure_udfs",
            // If new nodes differ from the old ones in the following settings, requests that succeed on the old nodes
            // may fail on the new ones.
            "(scripted_)?user_defined_functions(_threads)?_enabled",
            "(materialized_views|sasi_indexes|transient_replication)_enabled",
            "enable_((scripted_)?user_defined_functions(_threads)?|materialized_views|sasi_indexes|transient_replication)|start_rpc",
            "max_(mutation|value)_size|batch_size_fail_threshold|tombstone_failure_threshold",
            "native_transport_(port|port_ssl|max_frame_size|allow_older_protocols)",
            // If new nodes differ from the old ones in these settings, data may be lost or placed on the wrong nodes.
            "cdc_enabled|hinted_handoff_enabled|paxos_(variant|state_purging)|storage_compatibility_mode",
            "cluster_name|partitioner|endpoint_snitch|num_tokens|storage_port");

    /**
     * Matches the keys of plug-in parameters whose names suggest a secret. A heuristic is needed because such
     * parameters have no fixed names, and Cassandra 4.1 redacts nothing in {@code system_views.settings}.
     */
    private static final Pattern SECRET_PARAMETER =
            Pattern.compile("(?i).*\\.parameters\\..*(pass|secret|token|credential|key$|_keys$).*");

    private static final Pattern CLASS_NAME_SUFFIX = Pattern.compile("\\.class_name$");

    /** The patterns for secrets are slow, and every node has the same several hundred keys. */
    private static final Cache<String, Boolean> IS_SECRET_BY_KEY =
            Caffeine.newBuilder().executor(Runnable::run).maximumSize(2_000).build();

    private SettingKeys() {}

    public static boolean isFormerName(String key) {
        return FORMER_NAME.matcher(key).matches();
    }

    /**
     * Returns whether the setting depends on the host. Such a setting is neither copied to new nodes nor compared
     * between old and new nodes, unless the operator sets it in the inventory.
     */
    public static boolean isHostSpecific(String key) {
        return HOST_SPECIFIC.matcher(withoutUnit(key)).matches();
    }

    /**
     * Returns whether a difference in this setting between old and new nodes could lose data, open access or break
     * clients.
     */
    public static boolean isCritical(String key) {
        return CRITICAL.matcher(withoutUnit(key)).matches();
    }

    /** Removes the unit that the names of sizes end with before Cassandra 4.1. */
    private static String withoutUnit(String key) {
        return key.replaceFirst("_in_[km]b$", "");
    }

    static boolean isSecret(String key) {
        return IS_SECRET_BY_KEY.get(
                key,
                name -> Provisioning.isSecret(name)
                        || SECRET_PARAMETER.matcher(name).matches());
    }

    /**
     * Returns the single name that Convoy uses for a setting. Cassandra 5.0 knows some under two names, such as {@code
     * authenticator} and {@code authenticator.class_name}.
     */
    public static String canonicalName(String key) {
        String parent = CLASS_NAME_SUFFIX.matcher(key).replaceFirst("");
        return AUTH_CLASSES.containsKey(parent) ? parent : key;
    }

    private static Pattern anyOf(String... alternatives) {
        return Pattern.compile(String.join("|", alternatives));
    }
}
