package io.convoy.program.form;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.AbstractDelta;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** One line in the diff of two texts. */
public record LineChange(Kind kind, String text) {

    /** The comparison takes quadratic time at worst, and the server compares texts that callers send. */
    private static final int MAX_COMPARED_LINES = 10_000;

    /** Whether a line is in both texts, only in the old one, or only in the new one. */
    public enum Kind {
        SAME,
        REMOVED,
        ADDED
    }

    /** Returns the lines of both texts, with as few changes as possible unless the texts are very long. */
    public static List<LineChange> between(String before, String after) {
        return between(before.lines().toList(), after.lines().toList(), MAX_COMPARED_LINES);
    }

    /** If more than {@code maxLines} lines lie between the first and the last difference, all of them count as changed. */
    public static List<LineChange> between(List<String> old, List<String> now, int maxLines) {
        int shorter = Math.min(old.size(), now.size());
        int head = 0;
        while (head < shorter && old.get(head).equals(now.get(head))) {
            head++;
        }
        int tail = 0;
        while (tail < shorter - head && old.get(old.size() - 1 - tail).equals(now.get(now.size() - 1 - tail))) {
            tail++;
        }
        List<LineChange> changes = new ArrayList<>(all(Kind.SAME, old.subList(0, head)));
        changes.addAll(middle(old.subList(head, old.size() - tail), now.subList(head, now.size() - tail), maxLines));
        changes.addAll(all(Kind.SAME, old.subList(old.size() - tail, old.size())));
        return changes;
    }

    /** Returns only the changed lines and their context. The result is empty if nothing changed. */
    public static List<LineChange> near(List<LineChange> changes, int around) {
        boolean[] near = new boolean[changes.size()];
        for (int place = 0; place < near.length; place++) {
            if (changes.get(place).kind() != Kind.SAME) {
                Arrays.fill(near, Math.max(0, place - around), Math.min(near.length, place + around + 1), true);
            }
        }
        List<LineChange> told = new ArrayList<>();
        for (int place = 0; place < near.length; place++) {
            if (near[place]) {
                told.add(changes.get(place));
            } else if (place > 0 && near[place - 1]) {
                told.add(new LineChange(Kind.SAME, "…"));
            }
        }
        return told;
    }

    private static List<LineChange> all(Kind kind, List<String> lines) {
        return lines.stream().map(line -> new LineChange(kind, line)).toList();
    }

    private static List<LineChange> middle(List<String> old, List<String> now, int maxLines) {
        if (old.size() + now.size() > maxLines) {
            return Stream.concat(all(Kind.REMOVED, old).stream(), all(Kind.ADDED, now).stream())
                    .toList();
        }
        List<LineChange> changes = new ArrayList<>();
        // The library may split a replacement into several deltas; its removed lines are listed first.
        List<LineChange> added = new ArrayList<>();
        int next = 0;
        for (AbstractDelta<String> delta :
                DiffUtils.diff(old, now, new MyersDiffWithLinearSpace<>()).getDeltas()) {
            int start = delta.getSource().getPosition();
            if (start > next) {
                changes.addAll(added);
                added.clear();
                changes.addAll(all(Kind.SAME, old.subList(next, start)));
            }
            changes.addAll(all(Kind.REMOVED, delta.getSource().getLines()));
            added.addAll(all(Kind.ADDED, delta.getTarget().getLines()));
            next = Math.max(next, start + delta.getSource().size());
        }
        changes.addAll(added);
        changes.addAll(all(Kind.SAME, old.subList(next, old.size())));
        return changes;
    }
}
