package io.convoy.cassandra.model;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How many requests one node has counted since it was started. Cassandra counts by consistency level and by table, but not by both, so
 * the requests of applications at one level are what remains when all that may be Cassandra's own or a tool's is subtracted.
 *
 * @param byName by level ({@code Read-QUORUM}, {@code Write-ALL}); by keyspace ({@code Read/system_auth}, {@code Write/reaper_db}); the
 *     transactions that it has coordinated ({@code CASRead}, {@code CASWrite}), and those that it has prepared as a replica ({@code
 *     Prepare/shop}); {@link #ROLE_READS} and {@link #LOGINS}
 * @param beforeLevels the counts by keyspace as they were just before those by level were read; {@code byName} has them as they were just
 *     after
 */
public record RequestCounts(Map<String, Long> byName, Map<String, Long> beforeLevels, Authentication authentication) {

    public static final String ROLE_READS = "Read/system_auth.roles";
    public static final String LOGINS = "Logins";
    public static final String PREPARE = "Prepare/";

    /** A login reads the password hash and the role; a short session reads the role again when its cache entry expires. */
    private static final int ROLE_READS_PER_LOGIN = 5;

    /** Drivers read the first two at ONE, and repairs and view builds write the third at ONE. */
    private static final List<String> USED_AT_ONE = List.of("system", "system_schema", "system_distributed");

    /**
     * How a node uses system_auth.
     *
     * @param readLevel {@code auth_read_consistency_level}
     * @param writeLevel {@code auth_write_consistency_level}
     * @param isDefaultRoleInUse whether it keeps reading the role {@code cassandra}, which is always read at QUORUM
     */
    public record Authentication(String readLevel, String writeLevel, boolean isDefaultRoleInUse) {

        public static final Authentication DEFAULT = new Authentication("LOCAL_QUORUM", "EACH_QUORUM", false);
    }

    public RequestCounts {
        byName = Map.copyOf(byName);
        beforeLevels = Map.copyOf(beforeLevels);
    }

    public RequestCounts(Map<String, Long> byName) {
        this(byName, Map.of(), Authentication.DEFAULT);
    }

    /** A lower bound of the applications' requests at this level. The tools' transactions at SERIAL are still among them. */
    long at(CrossingLevel level, KnownTools tools) {
        long reads = count("Read-" + level) - authReads(level) - byOthers("Read/", level, tools);
        long writes = count("Write-" + level) - authWrites(level) - byOthers("Write/", level, tools);
        return Math.max(0, reads) + Math.max(0, writes);
    }

    /** The same since the node's start, during which the role {@code cassandra} may have been in use at any time. */
    long atSinceStart(CrossingLevel level, KnownTools tools) {
        Authentication cautious = new Authentication(authentication.readLevel(), authentication.writeLevel(), true);
        return new RequestCounts(byName, beforeLevels, cautious).at(level, tools);
    }

    private long authReads(CrossingLevel level) {
        if (authentication.readLevel().equals(level.name())) {
            return count("Read/" + Keyspace.SYSTEM_AUTH);
        }
        if (level != CrossingLevel.QUORUM) {
            return 0;
        }
        return authentication.isDefaultRoleInUse()
                ? count(ROLE_READS)
                : Math.min(count(ROLE_READS), ROLE_READS_PER_LOGIN * count(LOGINS));
    }

    private long authWrites(CrossingLevel level) {
        boolean isUsed =
                level == CrossingLevel.QUORUM || authentication.writeLevel().equals(level.name());
        return isUsed ? count("Write/" + Keyspace.SYSTEM_AUTH) : 0;
    }

    private long byOthers(String verb, CrossingLevel level, KnownTools tools) {
        Stream<String> system = level == CrossingLevel.ONE ? USED_AT_ONE.stream() : Stream.empty();
        return Stream.concat(system, tools.keyspaces().stream())
                .mapToLong(keyspace -> count(verb + keyspace))
                .sum();
    }

    /** Lightweight transactions, and reads at SERIAL or LOCAL_SERIAL, that this node has coordinated. */
    long transactions() {
        return count("CASRead") + count("CASWrite");
    }

    /** The Paxos rounds in which this node was a replica, by keyspace; those without any are left out. */
    Map<String, Long> preparesByKeyspace() {
        Map<String, Long> prepares = new TreeMap<>();
        byName.forEach((name, count) -> {
            if (name.startsWith(PREPARE) && count > 0) {
                prepares.put(name.substring(PREPARE.length()), count);
            }
        });
        return prepares;
    }

    /** What has come since; all of it where the node was restarted meanwhile. */
    RequestCounts since(RequestCounts earlier) {
        // A count by keyspace also falls when a table is dropped.
        if (byName.entrySet().stream()
                .anyMatch(now -> !now.getKey().contains("/") && now.getValue() < earlier.count(now.getKey()))) {
            return this;
        }
        Map<String, Long> came = new TreeMap<>();
        // The interval of the counts that are subtracted encloses that of the counts by level. Otherwise one request
        // between two
        // readings of a node would look like a client.
        byName.forEach((name, count) ->
                came.put(name, Math.max(0, count - earlier.beforeLevels.getOrDefault(name, earlier.count(name)))));
        return new RequestCounts(
                came,
                Map.of(),
                new Authentication(
                        authentication.readLevel(),
                        authentication.writeLevel(),
                        authentication.isDefaultRoleInUse() || earlier.authentication.isDefaultRoleInUse()));
    }

    private long count(String name) {
        return byName.getOrDefault(name, 0L);
    }
}
