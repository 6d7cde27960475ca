package io.convoy.engine.kafka.leaders;

import java.util.Optional;

/**
 * How far one client has written or read one partition.
 *
 * @param name the client as it is waived, such as {@code group:reports}
 * @param value a number that changes whenever the client advances
 * @param member the id of the group's member to which the partition is assigned, if it is known
 * @param anonymousRecords for the high watermark, a number that grows with the records of producers without idempotence
 */
record ClientPosition(Kind kind, String name, long value, Optional<String> member, Optional<Long> anonymousRecords) {

    ClientPosition(Kind kind, String name, long value, Optional<String> member) {
        this(kind, name, value, member, Optional.empty());
    }

    ClientPosition(Kind kind, String name, long value) {
        this(kind, name, value, Optional.empty());
    }

    /** Identifies what connects to the brokers. One member of a group proves nothing about the others. */
    Optional<String> findIdentity() {
        return kind == Kind.GROUP ? member.map(id -> name + "/" + id) : Optional.of(name);
    }

    /** The source of a position. */
    enum Kind {
        /** The high watermark, which stands for all producers and stops when followers cannot copy. */
        WRITES,
        /** The epoch and sequence number of an idempotent producer. */
        PRODUCER,
        /** The committed offset of a consumer group. */
        GROUP
    }
}
