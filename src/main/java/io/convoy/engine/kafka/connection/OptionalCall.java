package io.convoy.engine.kafka.connection;

import java.util.EnumSet;
import java.util.Optional;
import java.util.function.Supplier;

/** The calls that a managed service may refuse, and without which a move can still leave its source. */
public enum OptionalCall {
    LOG_DIRS(
            "DescribeLogDirs",
            "Sizes and the time of the copy are unknown, and a topic that is hidden from the login is not noticed."),
    REASSIGNMENTS("ListPartitionReassignments", "Running reassignments are not seen."),
    QUORUM("DescribeQuorum", "The controllers are not seen."),
    BROKER_CONFIGS(
            "DescribeConfigs of brokers",
            "New brokers inherit no settings, not even an authorizer. Kafka's default retention of offsets is assumed."),
    ACLS("DescribeAcls", "ACLs are neither copied nor compared."),
    QUOTAS("DescribeClientQuotas", "Quotas are neither copied nor compared, and MirrorMaker cannot be throttled."),
    USERS("DescribeUserScramCredentials", "SCRAM users are not compared."),
    PRODUCERS(
            "DescribeProducers",
            "Producers are seen only by the growth of their topics. If MirrorMaker copies from there, records that expire before their copy may go unnoticed."),
    TRANSACTIONS("ListTransactions", "Transactional ids are not seen.");

    private final String request;
    private final String blindSpot;

    OptionalCall(String request, String blindSpot) {
        this.request = request;
        this.blindSpot = blindSpot;
    }

    /** Returns the call's result; empty if the cluster refuses it. A timeout or a failed login is thrown. */
    public static <T> Optional<T> attempt(Supplier<T> call) {
        try {
            return Optional.of(call.get());
        } catch (UnreachableKafkaException e) {
            if (e.isRefusalOfCall()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public String request() {
        return request;
    }

    public String describeRefusal(String datacenter) {
        return datacenter + " refuses " + request + ". " + blindSpot;
    }

    /** Returns whether new brokers cannot join the cluster without it. */
    public boolean isNeededToJoin() {
        return EnumSet.of(LOG_DIRS, REASSIGNMENTS, QUORUM, BROKER_CONFIGS).contains(this);
    }
}
