package io.convoy.program.times;

import io.convoy.program.selection.Subject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Creates the {@link OpenTimes} of each cluster. Clusters with the same windows and freezes share one instance. */
public final class Calendars {

    private final List<Window> windows;
    private final List<Freeze> freezes;
    private final Map<List<Object>, OpenTimes> shared = new HashMap<>();

    public Calendars(List<Window> windows, List<Freeze> freezes) {
        this.windows = windows;
        this.freezes = freezes;
    }

    public OpenTimes of(Subject subject) {
        List<Window> open =
                windows.stream().filter(window -> window.isFor(subject)).toList();
        List<Freeze> closed =
                freezes.stream().filter(freeze -> freeze.isFor(subject)).toList();
        return open.isEmpty() && closed.isEmpty()
                ? OpenTimes.ALWAYS
                : shared.computeIfAbsent(List.of(open, closed), key -> new OpenTimes(open, closed));
    }
}
