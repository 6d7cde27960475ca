package io.convoy.engine.cassandra.verify;

import io.convoy.common.base.Digest;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Ties the indexes of a keyspace's repair commands to token ranges and host ids. A large ring has 30,000 ranges, which
 * are too many to store at every poll, so they are stored as a digest.
 *
 * @param ring the fingerprint of the ring's host ids and tokens
 * @param work a digest of the replication and of the selected part of the keyspace
 * @param ranges a digest of each command's token ranges and of its replicas' positions in {@code hosts}
 * @param hosts a digest of each participating node's host id. A replacement takes its predecessor's position.
 */
record CommandCoverage(String ring, String work, String ranges, List<String> hosts) {
    CommandCoverage {
        hosts = List.copyOf(hosts);
    }

    /** Returns the value of {@link #ranges}. Each node's address is replaced by a name that outlasts it. */
    static String digestRanges(List<RepairCommand> commands, UnaryOperator<String> toName) {
        return Digest.of(commands.stream()
                        .map(command -> command.ranges()
                                + command.nodes().stream().map(toName).sorted().collect(Collectors.joining()))
                        .collect(Collectors.joining()))
                .brief();
    }
}
