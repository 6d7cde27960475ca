package io.convoy.kafka.zookeeper;

import io.convoy.inventory.model.Provisioning;
import io.convoy.kafka.model.Objection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The part of the new ZooKeeper servers' {@code zoo.cfg} that does not depend on the ensemble's members.
 *
 * @param sourceSettings the effective settings of an old server; empty if they cannot be read
 * @param targetSettings the ZooKeeper settings in {@code target.settings}
 * @param takesOverVotes whether the servers get their votes by reconfiguration instead of a fork
 */
public record ServerSettings(Map<String, String> source, Map<String, String> chosen, boolean takesOverVotes) {

    static final String WHITELIST = "4lw.commands.whitelist";

    /** The four-letter commands with which Convoy checks the new servers and proves that they have left the old ensemble. */
    static final List<String> COMMANDS = List.of("conf", "mntr", "srvr");

    /** The numeric settings that {@code conf} reports, and that new servers inherit. */
    static final List<String> LIMITS =
            List.of("tickTime", "initLimit", "syncLimit", "maxClientCnxns", "minSessionTimeout", "maxSessionTimeout");

    /** A server in a quorum does not start without these. The values are those of ZooKeeper's {@code zoo_sample.cfg}. */
    private static final Map<String, String> TIMING = Map.of("tickTime", "2000", "initLimit", "10", "syncLimit", "5");

    private static final Pattern PLANNED = Pattern.compile(
            "(server\\.|group|weight).*|peerType|clientPort|dynamicConfigFile|standaloneEnabled|reconfigEnabled|node\\.id");

    public ServerSettings {
        source = Map.copyOf(source);
        chosen = Map.copyOf(chosen);
    }

    /** Returns the settings that all new servers share, in a new, modifiable map. */
    Map<String, String> common() {
        Map<String, String> settings = new TreeMap<>(TIMING);
        source.forEach((key, value) -> {
            if (LIMITS.contains(key)) {
                settings.put(key, value);
            }
        });
        settings.put(WHITELIST, String.join(",", COMMANDS));
        // The AdminServer would listen on port 8080 of every interface without a login. Kafka's sample file turns it
        // off too.
        settings.put("admin.enableServer", "false");
        settings.putAll(chosen);
        // Otherwise ZooKeeper rejects a configuration with a single voter, or runs it standalone.
        settings.put("standaloneEnabled", "false");
        if (takesOverVotes) {
            settings.put("reconfigEnabled", "true");
        }
        return settings;
    }

    /**
     * Lists the limits that are neither read from the source nor set in {@code target.settings}, so that defaults
     * apply.
     */
    public List<String> assumed() {
        return LIMITS.stream()
                .filter(key -> !source.containsKey(key) && !chosen.containsKey(key))
                .toList();
    }

    /** Returns a blocker for each entry of {@code target.settings} with which the migration cannot work. */
    public List<Objection> objections() {
        List<Objection> objections = new ArrayList<>();
        new TreeMap<>(chosen).forEach((key, value) -> objection(key, value).ifPresent(objections::add));
        return objections;
    }

    private static Optional<Objection> objection(String key, String value) {
        String place = "target.settings sets " + Provisioning.ZOOKEEPER_PREFIX + key;
        if (PLANNED.matcher(key).matches()) {
            return Optional.of(new Objection(
                    place + ", which follows from the plan.",
                    "Remove it. Hosts and client ports come from target.zookeeperServers."));
        }
        if (LIMITS.contains(key) && !value.matches(key.equals("maxClientCnxns") ? "\\d{1,9}" : "[1-9]\\d{0,8}")) {
            return Optional.of(new Objection(place + " to '" + value + "'.", "Write a positive whole number."));
        }
        if (key.equals(WHITELIST) && !allowsWhatConvoyNeeds(value)) {
            return Optional.of(new Objection(
                    place + " to '" + value + "', so Convoy could not check the new servers.",
                    "Include conf and mntr."));
        }
        return Optional.empty();
    }

    /**
     * Returns whether the whitelist allows {@code conf} and {@code mntr}. ZooKeeper adds {@code srvr} to every
     * whitelist.
     */
    private static boolean allowsWhatConvoyNeeds(String whitelist) {
        List<String> commands = List.of(whitelist.strip().split("\\s*,\\s*", -1));
        return commands.contains("*") || commands.containsAll(List.of("conf", "mntr"));
    }
}
