package io.convoy.kafka.clients;

import java.util.regex.Pattern;

/** A client library, as it names itself to a broker. Brokers do not tell which client id uses it. */
record ClientSoftware(String name, String version) {

    /** Brokers report this for a connection that has not named its library. */
    static final String UNKNOWN = "unknown";

    private static final Pattern BEFORE_3 = Pattern.compile("[012]\\..*");

    /** Tells whether a producer of this library waits only for the leader unless it is configured otherwise. */
    boolean hasLeaderAcksByDefault() {
        return name.equalsIgnoreCase("sarama")
                || (name.equals("apache-kafka-java")
                        && BEFORE_3.matcher(version).matches());
    }

    String describe() {
        return name.equals(UNKNOWN) ? "libraries that send no name" : name + " " + version;
    }
}
