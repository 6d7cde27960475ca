package io.convoy.kafka.discovery;

import io.convoy.kafka.client.KafkaLook;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.client.LiveGroups;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.model.BrokerFile;
import io.convoy.kafka.model.BrokerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.SupportedVersionRange;

/**
 * The facts about a cluster, other than its brokers and partitions, that are read from one broker.
 *
 * @param version the major and minor Kafka version; brokers do not report the patch version
 * @param isVersionGuessed whether the version was taken from the inter-broker protocol, which may be pinned to an older
 *     version
 * @param zooKeeperConnect the value of {@code zookeeper.connect}; an empty string if it is not set
 * @param groupCount the number of consumer groups
 * @param listeners the client listeners by name, with their security protocols
 */
record BrokerFacts(
        String version, boolean isVersionGuessed, String zookeeper, int groups, Map<String, String> listeners) {

    private static final String METADATA_VERSION = "metadata.version";

    /**
     * Maps the first {@code metadata.version} level of each Kafka release to that release (see {@code MetadataVersion}
     * in Kafka's sources).
     */
    private static final TreeMap<Short, String> VERSIONS = new TreeMap<>(Map.ofEntries(
            level(7, "3.3"),
            level(8, "3.4"),
            level(9, "3.5"),
            level(12, "3.6"),
            level(15, "3.7"),
            level(20, "3.8"),
            level(21, "3.9"),
            level(22, "4.0"),
            level(26, "4.1"),
            level(28, "4.2"),
            level(30, "4.3"),
            level(31, "4.4")));

    private static Map.Entry<Short, String> level(int level, String version) {
        return Map.entry((short) level, version);
    }

    static BrokerFacts read(LiveCluster live) {
        BrokerId first = live.brokers().ids().stream()
                .sorted()
                .map(BrokerId::new)
                .findFirst()
                .orElseThrow(() -> new UnreachableKafkaException("None of its brokers is up"));
        BrokerFile file = BrokerFile.ofFirst(live.brokerFiles(List.of(first)));
        return of(
                file,
                live.through(BrokerFacts::newestMetadataLevel),
                live.through(LiveGroups::described).size());
    }

    /** Takes the version from the newest metadata level that the broker supports, or else from its defaults. */
    static BrokerFacts of(BrokerFile file, Optional<Short> newestMetadataLevel, int groups) {
        Optional<String> release = newestMetadataLevel
                .map(VERSIONS::floorEntry)
                .map(Map.Entry::getValue)
                .or(() -> file.running().release());
        String protocol = file.running().effective().getOrDefault("inter.broker.protocol.version", "0.0");
        return new BrokerFacts(
                release.orElseGet(() -> protocol.replaceFirst("-.*", "")),
                release.isEmpty(),
                file.find("zookeeper.connect").orElse(""),
                groups,
                file.listeners());
    }

    private static Optional<Short> newestMetadataLevel(Admin admin, KafkaLook.Answers answers) {
        FeatureMetadata features =
                answers.of(admin.describeFeatures().featureMetadata(), "describing the features of the brokers");
        return Optional.ofNullable(features.supportedFeatures().get(METADATA_VERSION))
                .map(SupportedVersionRange::maxVersion);
    }
}
