package io.convoy.history.past;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** The migrating or soaking clusters that share one value of a dimension, such as one region. */
public final class Tally {

    private static final int MOST_NAMED = 10;

    private final Map<String, SubjectThen> clusters = new LinkedHashMap<>();
    private long nodes;
    private long pastReturn;

    void add(SubjectThen subject) {
        clusters.put(subject.name(), subject);
        nodes += subject.nodes();
    }

    void remove(SubjectThen subject) {
        clusters.remove(subject.name());
        nodes -= subject.nodes();
    }

    void passes(int more) {
        pastReturn += more;
    }

    public boolean isEmpty() {
        return clusters.isEmpty();
    }

    long clusters() {
        return clusters.size();
    }

    long nodes() {
        return nodes;
    }

    public long pastReturn() {
        return pastReturn;
    }

    public String names() {
        String first = clusters.keySet().stream().limit(MOST_NAMED).collect(Collectors.joining(", "));
        return clusters.size() > MOST_NAMED ? first + " and " + (clusters.size() - MOST_NAMED) + " more" : first;
    }
}
