package io.convoy.lab.servers;

import io.convoy.lab.software.ServerJava;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The release lines of Cassandra that the lab must start in different ways. */
enum CassandraRelease {
    V3_11(8),
    V4_0(11),
    V4_1_OR_LATER(ServerJava.DEFAULT_VERSION);

    private static final Pattern QUANTITY = Pattern.compile("(\\d+)(ms|MiB)");

    private final int javaVersion;

    CassandraRelease(int javaVersion) {
        this.javaVersion = javaVersion;
    }

    static CassandraRelease of(String version) {
        if (version.startsWith("3.")) {
            return V3_11;
        }
        return version.startsWith("4.0") ? V4_0 : V4_1_OR_LATER;
    }

    int javaVersion() {
        return javaVersion;
    }

    /**
     * Returns the lab's own settings as a mutable map in the spelling of this release. Before 4.1 the unit is part of
     * the key, as in {@code read_request_timeout_in_ms}. Settings from a migration plan are never translated, so a plan
     * with a wrong key fails in the lab as it would in production.
     */
    Map<String, String> translate(Map<String, String> settings) {
        Map<String, String> translated = new TreeMap<>();
        settings.forEach((key, value) -> {
            Matcher quantity = QUANTITY.matcher(value);
            if (this != V4_1_OR_LATER && quantity.matches()) {
                translated.put(key + (quantity.group(2).equals("ms") ? "_in_ms" : "_in_mb"), quantity.group(1));
            } else {
                translated.put(key, value);
            }
        });
        if (this == V3_11) {
            translated.remove("networking_cache_size_in_mb");
        }
        return translated;
    }
}
