package io.convoy.kafka.managed;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The managed services and operators that can run a cluster's brokers. None of them lets outside brokers join the
 * cluster.
 */
public enum ManagedService {
    MSK("Amazon MSK", hosts(".*\\.kafka(-serverless)?\\..*\\.amazonaws\\.com(\\.cn)?")),
    CONFLUENT_CLOUD("Confluent Cloud", hosts(".*\\.confluent\\.cloud")),
    EVENT_HUBS("Azure Event Hubs", hosts(".*\\.servicebus\\.windows\\.net")),
    AIVEN("Aiven", hosts(".*\\.aivencloud\\.com")),
    REDPANDA("Redpanda", traces -> traces.view()
            .filter(view -> view.clusterId().startsWith("redpanda."))
            .isPresent()),
    STRIMZI("Strimzi", StrimziTraces::isSeen);

    private final String label;
    // The predicate is stateless.
    @SuppressWarnings("ImmutableEnumChecker")
    private final Predicate<ServiceTraces> isSeen;

    ManagedService(String label, Predicate<ServiceTraces> isSeen) {
        this.label = label;
        this.isSeen = isSeen;
    }

    /**
     * Detects the service that runs a cluster. The inventory's label takes precedence over observation, because brokers
     * may have custom host names.
     */
    public static Optional<ManagedService> of(ServiceTraces traces) {
        return first(service ->
                        traces.said().filter(service.word()::equalsIgnoreCase).isPresent())
                .or(() -> first(service -> service.isSeen.test(traces)));
    }

    private static Optional<ManagedService> first(Predicate<ManagedService> which) {
        return Arrays.stream(values()).filter(which).findFirst();
    }

    private static Predicate<ServiceTraces> hosts(String pattern) {
        Pattern named = Pattern.compile(pattern);
        return traces -> traces.hasHost(named);
    }

    /** Returns the name used in the inventory's label, for example {@code confluent-cloud}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Explains why self-managed brokers cannot join this service's cluster. */
    public String objection() {
        return label + " runs its brokers, and no brokers from elsewhere can join them";
    }

    @Override
    public String toString() {
        return label;
    }
}
