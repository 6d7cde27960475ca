package io.convoy.program.decide;

import io.convoy.program.model.Dependency;
import io.convoy.program.selection.Subject;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Orders clusters by the length of the chain that each one starts: its own migration plus the longest sequence of
 * clusters that depend on it. This is critical-path list scheduling (Graham 1969; Hu 1961).
 */
final class LongestChain {

    private final List<Subject> subjects;
    private final List<Dependency> dependencies;
    private final Map<Subject, Duration> chains = new HashMap<>();

    private LongestChain(List<Subject> subjects, List<Dependency> dependencies) {
        this.subjects = subjects;
        this.dependencies = dependencies;
    }

    static List<Subject> first(List<Subject> subjects, List<Dependency> dependencies) {
        LongestChain chain = new LongestChain(subjects, dependencies);
        return subjects.stream()
                .sorted(Comparator.comparing(chain::from).reversed().thenComparing(Subject::name))
                .toList();
    }

    private Duration from(Subject subject) {
        Duration known = chains.get(subject);
        if (known != null) {
            return known;
        }
        // This provisional value ends the recursion in a dependency cycle, which is reported elsewhere.
        chains.put(subject, subject.expected());
        Duration longest = Duration.ZERO;
        for (Subject waiting : dependencies.isEmpty() ? List.<Subject>of() : subjects) {
            if (dependencies.stream().anyMatch(dependency -> dependency.binds(waiting, subject))) {
                Duration tail = from(waiting);
                longest = tail.compareTo(longest) > 0 ? tail : longest;
            }
        }
        Duration all = subject.expected().plus(longest);
        chains.put(subject, all);
        return all;
    }
}
