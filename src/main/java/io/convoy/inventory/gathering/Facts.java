package io.convoy.inventory.gathering;

import io.convoy.inventory.file.Item.Entry;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.Quoted;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The values that several rows or files give for one subject, such as a cluster or a node. Conflicting values are
 * reported as problems.
 */
final class Facts {

    private final String subject;
    private final Problems problems;
    private final Map<String, Scalar> facts = new LinkedHashMap<>();
    private final Set<String> different = new HashSet<>();
    private boolean mayDiffer;

    Facts(String subject, Problems problems) {
        this.subject = subject;
        this.problems = problems;
    }

    /**
     * Tolerates conflicting values from now on. A key whose values conflict is taken to describe hosts rather than the
     * cluster, and is dropped with a note.
     */
    void differ() {
        mayDiffer = true;
    }

    void add(String key, Scalar fact) {
        if (different.contains(key)) {
            return;
        }
        Scalar earlier = facts.putIfAbsent(key, fact);
        boolean same = earlier == null || earlier.text().equalsIgnoreCase(fact.text());
        if (!same && mayDiffer) {
            different.add(key);
            facts.remove(key);
            problems.notes()
                    .left(fact.place(), "column " + Quoted.of(key) + " differs from host to host and is no label");
        } else if (!same) {
            contradict(key, earlier, fact);
        }
    }

    private void contradict(String key, Scalar earlier, Scalar fact) {
        boolean sameFile = earlier.place().file().equals(fact.place().file());
        problems.add(
                fact.place(),
                subject + " has " + key + " " + Quoted.of(earlier.text()) + " in "
                        + earlier.place().spot() + " and " + Quoted.of(fact.text())
                        + " here: write the same in all its "
                        + (sameFile ? "rows" : "files"));
    }

    boolean has(String key) {
        return facts.containsKey(key);
    }

    String text(String key) {
        Scalar fact = facts.get(key);
        return fact == null ? "" : fact.text();
    }

    Map<String, Entry> entries() {
        Map<String, Entry> entries = new LinkedHashMap<>();
        facts.forEach((key, value) -> entries.put(key, new Entry(value.place(), value)));
        return Collections.unmodifiableMap(entries);
    }
}
