package io.convoy.simulation.search;

import io.convoy.simulation.SimulatedWebhook;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who answers a move's gates. The point of no return is confirmed at its step, by the waiver, or early during a long quiet time. */
public final class GateOptions {

    static final Choice GATES = Choice.of(
            "gates", "asked", "asked", "asked", "asked", "asked", "asked", "asked", "asked", "asked", "early", "waived",
            "waived");

    static final Choice CUTOVER = Choice.ofRare("cutover", "gate", "webhook", 6);

    private GateOptions() {}

    public static boolean hasWebhook(Chosen options) {
        return options.is(CUTOVER, "webhook");
    }

    public static boolean hasLongQuietTime(Chosen options) {
        return !options.is(GATES, "asked");
    }

    /** Lists the target's chosen keys, and those that the gates need, as {@code key: value}. */
    public static List<String> listTargetKeys(Chosen options, Choice... keys) {
        Map<String, String> values = new LinkedHashMap<>();
        Stream.of(keys)
                .filter(key -> !options.is(key, "none"))
                .forEach(key -> values.put(key.name(), options.text(key)));
        if (hasLongQuietTime(options)) {
            values.putIfAbsent("clientsQuiet", "25h");
        }
        if (options.is(GATES, "waived")) {
            values.putIfAbsent("keepOldData", "7d");
            values.put("waivers", "[{name: 'gate:point-of-no-return', reason: lower tier}]");
        }
        if (hasWebhook(options)) {
            values.put("cutover", "{webhook: '" + SimulatedWebhook.URL + "'}");
        }
        return values.entrySet().stream()
                .map(key -> key.getKey() + ": " + key.getValue())
                .toList();
    }

    /** Returns the same keys as lines of a block. */
    public static String describeTargetKeys(Chosen options, Choice... keys) {
        return listTargetKeys(options, keys).stream()
                .map(key -> "  " + key + "\n")
                .collect(Collectors.joining());
    }
}
