package io.convoy.lab.software;

import java.util.List;

/**
 * The Maven coordinates of a server, whose runtime dependencies form its class path.
 *
 * @param extraDependencies the coordinates of additional libraries that the server's distribution would include
 */
public record ServerArtifact(String group, String name, String version, List<String> extraDependencies) {

    /** The last Kafka version that supports ZooKeeper mode. */
    public static final String LAST_KAFKA_WITH_ZOOKEEPER = "3.9.2";

    public ServerArtifact {
        extraDependencies = List.copyOf(extraDependencies);
    }

    public static ServerArtifact forCassandra(String version) {
        // Cassandra 3 does not start without its Thrift classes, but does not declare them.
        return new ServerArtifact(
                "org.apache.cassandra",
                "cassandra-all",
                version,
                version.startsWith("3.") ? List.of("org.apache.cassandra:cassandra-thrift:" + version) : List.of());
    }

    /** Returns the Kafka server artifact plus an SLF4J binding, which Kafka does not declare. */
    public static ServerArtifact forKafka(String version) {
        List<String> libraries = ReleaseNumber.of(version).isBefore(3, 9)
                // Older brokers load Log4j's classes at start, but do not declare them.
                ? List.of("org.slf4j:slf4j-simple:1.7.36", "ch.qos.reload4j:reload4j:1.2.25")
                : List.of("org.slf4j:slf4j-simple:1.7.36");
        return new ServerArtifact("org.apache.kafka", "kafka_2.13", version, libraries);
    }

    /** Returns the ZooKeeper server plus an SLF4J binding and the libraries that servers from 3.6 on expect. */
    public static ServerArtifact forZooKeeper(String version) {
        return new ServerArtifact(
                "org.apache.zookeeper",
                "zookeeper",
                version,
                List.of(
                        "org.slf4j:slf4j-simple:1.7.36",
                        "io.dropwizard.metrics:metrics-core:4.1.12.1",
                        "org.xerial.snappy:snappy-java:1.1.10.5"));
    }

    /** Returns the artifact of Kafka's command-line tools plus the server jar, which contains some of the tools. */
    public static ServerArtifact forKafkaTools(String version) {
        return new ServerArtifact(
                "org.apache.kafka",
                "kafka-tools",
                version,
                List.of("org.apache.kafka:kafka_2.13:" + version, "org.slf4j:slf4j-simple:1.7.36"));
    }

    /** Returns MirrorMaker together with the Kafka Connect runtime that it needs. */
    public static ServerArtifact forMirrorMaker(String version) {
        return new ServerArtifact(
                "org.apache.kafka",
                "connect-mirror",
                version,
                List.of("org.apache.kafka:connect-runtime:" + version, "org.slf4j:slf4j-simple:1.7.36"));
    }

    public String fileName() {
        return name + "-" + version;
    }

    @Override
    public String toString() {
        return group + ":" + name + ":" + version;
    }
}
