package io.convoy.simulation;

import com.google.common.collect.ImmutableMap;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartitionInfo;

/** Changes the results of the calls that the active {@link PlantedBug} names. The code that {@link BugSwitch} inserts calls this. */
public final class WrongResults {

    private static final Map<String, Object> KEPT = new HashMap<>();
    private static boolean hasChangedAny;

    private WrongResults() {}

    static void reset() {
        KEPT.clear();
        hasChangedAny = false;
    }

    /** Returns whether the latest bug has made a difference to any call. */
    public static boolean hasChangedAny() {
        return hasChangedAny;
    }

    public static boolean change(boolean result, String call) {
        return (Boolean) change((Object) result, call);
    }

    public static int change(int result, String call) {
        return (int) change((long) result, call);
    }

    public static long change(long result, String call) {
        return (Long) change((Object) result, call);
    }

    public static Object change(Object result, String call) {
        Object changed = PlantedBug.findResult(call)
                .map(word -> apply(word, result, call))
                .orElse(result);
        hasChangedAny |= !changed.equals(result);
        return changed;
    }

    private static Object apply(String word, Object result, String call) {
        return switch (word) {
            case "true", "false" -> Boolean.valueOf(word);
            case "+1", "-1" -> (Long) result + Long.parseLong(word);
            case "only-first" -> ((List<?>) result).stream().limit(1).toList();
            case "all-but-last" ->
                result instanceof Map<?, ?> map
                        ? ImmutableMap.copyOf(dropLast(new TreeMap<>(map).entrySet()))
                        : dropLast((List<?>) result);
            case "other-side" ->
                ((List<?>) result)
                        .stream()
                                .map(String::valueOf)
                                .map(name -> name.startsWith("old")
                                        ? name.replace("old", "new")
                                        : name.replace("new", "old"))
                                .toList();
            case "only-in-sync" ->
                ((List<?>) result)
                        .stream()
                                .map(TopicPartitionInfo.class::cast)
                                .map(info ->
                                        new TopicPartitionInfo(info.partition(), info.leader(), info.isr(), info.isr()))
                                .toList();
            case "stale" -> KEPT.computeIfAbsent(call, key -> result);
            case "stays-empty" ->
                result.equals(Optional.empty())
                        ? KEPT.computeIfAbsent(call, key -> result)
                        : KEPT.getOrDefault(call, result);
            default -> throw new IllegalArgumentException(call + " cannot return " + word);
        };
    }

    private static <T> List<T> dropLast(Collection<T> items) {
        return items.stream().limit(Math.max(0, items.size() - 1)).toList();
    }
}
