package io.convoy.program.rules.document;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.myers.MyersDiffWithLinearSpace;
import com.github.difflib.patch.AbstractDelta;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** One line in the diff of two texts. */
public record LineChange(Kind kind, String text) {

    /**
     * The maximum number of lines that are diffed. A diff takes quadratic time at worst, and the server compares texts
     * that callers send.
     */
    private static final int MAX_COMPARED_LINES = 10_000;

    /** Whether a line is in both texts, only in the old one, or only in the new one. */
    @Schema(name = "Kind2")
    public enum Kind {
        SAME,
        REMOVED,
        ADDED
    }

    /** Returns a line-by-line diff of two texts. The diff is minimal unless the texts are very long. */
    public static List<LineChange> between(String before, String after) {
        return between(before.lines().toList(), after.lines().toList(), MAX_COMPARED_LINES);
    }

    /**
     * Returns a line-by-line diff of the two lists. If more than {@code maxLines} lines lie between the first and the
     * last difference, all of those lines count as changed.
     */
    public static List<LineChange> between(List<String> oldLines, List<String> newLines, int maxLines) {
        int minLength = Math.min(oldLines.size(), newLines.size());
        int commonPrefix = 0;
        while (commonPrefix < minLength && oldLines.get(commonPrefix).equals(newLines.get(commonPrefix))) {
            commonPrefix++;
        }
        int commonSuffix = 0;
        while (commonSuffix < minLength - commonPrefix
                && oldLines.get(oldLines.size() - 1 - commonSuffix)
                        .equals(newLines.get(newLines.size() - 1 - commonSuffix))) {
            commonSuffix++;
        }
        List<LineChange> changes = new ArrayList<>(markAll(Kind.SAME, oldLines.subList(0, commonPrefix)));
        changes.addAll(diffMiddle(
                oldLines.subList(commonPrefix, oldLines.size() - commonSuffix),
                newLines.subList(commonPrefix, newLines.size() - commonSuffix),
                maxLines));
        changes.addAll(markAll(Kind.SAME, oldLines.subList(oldLines.size() - commonSuffix, oldLines.size())));
        return changes;
    }

    /** Returns only the changed lines and their context. The result is empty if nothing changed. */
    public static List<LineChange> keepChangesWithContext(List<LineChange> changes, int contextLines) {
        boolean[] included = new boolean[changes.size()];
        for (int index = 0; index < included.length; index++) {
            if (changes.get(index).kind() != Kind.SAME) {
                Arrays.fill(
                        included,
                        Math.max(0, index - contextLines),
                        Math.min(included.length, index + contextLines + 1),
                        true);
            }
        }
        List<LineChange> excerpt = new ArrayList<>();
        for (int index = 0; index < included.length; index++) {
            if (included[index]) {
                excerpt.add(changes.get(index));
            } else if (index > 0 && included[index - 1]) {
                excerpt.add(new LineChange(Kind.SAME, "…"));
            }
        }
        return excerpt;
    }

    private static List<LineChange> markAll(Kind kind, List<String> lines) {
        return lines.stream().map(line -> new LineChange(kind, line)).toList();
    }

    private static List<LineChange> diffMiddle(List<String> oldLines, List<String> newLines, int maxLines) {
        if (oldLines.size() + newLines.size() > maxLines) {
            return Stream.concat(markAll(Kind.REMOVED, oldLines).stream(), markAll(Kind.ADDED, newLines).stream())
                    .toList();
        }
        List<LineChange> changes = new ArrayList<>();
        // The diff library may split one replacement into several adjacent deltas. Buffer their added lines, so that
        // all removed lines are listed first.
        List<LineChange> added = new ArrayList<>();
        int next = 0;
        for (AbstractDelta<String> delta : DiffUtils.diff(oldLines, newLines, new MyersDiffWithLinearSpace<>())
                .getDeltas()) {
            int start = delta.getSource().getPosition();
            if (start > next) {
                changes.addAll(added);
                added.clear();
                changes.addAll(markAll(Kind.SAME, oldLines.subList(next, start)));
            }
            changes.addAll(markAll(Kind.REMOVED, delta.getSource().getLines()));
            added.addAll(markAll(Kind.ADDED, delta.getTarget().getLines()));
            next = Math.max(next, start + delta.getSource().size());
        }
        changes.addAll(added);
        changes.addAll(markAll(Kind.SAME, oldLines.subList(next, oldLines.size())));
        return changes;
    }
}
