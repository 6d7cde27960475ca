package io.convoy.engine.kafka.applications;

import io.convoy.inventory.applications.Application;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Derives the order of applications from the topics that they share.
 *
 * <ul>
 * <li>The readers of a topic move before its writers, because nothing copies records back to the source.
 * <li>In a drain-out, a processor cannot read both clusters. It moves after the writers of its input instead.
 * <li>Applications that depend on each other, share a group, or write to the same ordered topic, form a unit: all of them stop
 * before any starts.
 * </ul>
 */
public final class ApplicationGraph {

    private final List<ApplicationUse> applications;
    private final TopicRoles topics;
    private final boolean isMirrored;
    private final Map<String, List<ApplicationUse>> dependencies = new HashMap<>();
    private final Map<String, Set<String>> reachable = new HashMap<>();

    /**
     * The topics that need more than a copy.
     *
     * @param ordered those whose order is kept across all their writers
     * @param sharedDeadLetters those whose order is kept for each of their several writers
     * @param connectState those in which Kafka Connect keeps its state
     */
    record TopicRoles(Set<String> ordered, Set<String> sharedDeadLetters, Set<String> connectState) {}

    ApplicationGraph(List<ApplicationUse> applications, TopicRoles topics, boolean isMirrored) {
        this.applications = List.copyOf(applications);
        this.topics = topics;
        this.isMirrored = isMirrored;
    }

    public List<ApplicationUse> applications() {
        return applications;
    }

    /** Lists the applications that must be stopped at the same time as this one, including itself. */
    public List<ApplicationUse> listUnit(ApplicationUse application) {
        return select(other -> reaches(application, other) && reaches(other, application));
    }

    /** Lists the applications that must have moved before this one's unit is asked. */
    public List<ApplicationUse> listPredecessors(ApplicationUse application) {
        List<ApplicationUse> unit = listUnit(application);
        return select(other -> !unit.contains(other)
                && unit.stream().anyMatch(member -> listDependencies(member).contains(other)));
    }

    /** Lists the other applications that write what this one reads. */
    List<ApplicationUse> listWriters(ApplicationUse reader) {
        return select(reader::readsFrom);
    }

    /** Lists the topics whose last record must have arrived before the application may write in the other cluster. */
    public Set<String> listOrderedWrites(ApplicationUse application) {
        return selectWrites(application, topics.ordered()::contains);
    }

    /** Lists the dead-letter topics that other applications go on writing while this one moves. */
    public Set<String> listSharedDeadLetters(ApplicationUse application) {
        return selectWrites(application, topics.sharedDeadLetters()::contains);
    }

    /** Lists the topics whose writers need no stop, and wait for no reader that has yet to move. */
    Set<String> listWritableTopics(Predicate<ApplicationUse> hasMoved) {
        Set<String> writable = new TreeSet<>();
        applications.forEach(application -> writable.addAll(listOutput(application)));
        writable.removeAll(topics.ordered());
        select(reader -> (isMirrored || !reader.isWriter()) && !hasMoved.test(reader))
                .forEach(reader -> writable.removeAll(reader.reads()));
        return writable;
    }

    /** Lists the topics whose growth shows that the application works. The others also grow while it fails. */
    Set<String> listOutput(ApplicationUse application) {
        return selectWrites(
                application,
                topic -> !topics.sharedDeadLetters().contains(topic)
                        && !topics.connectState().contains(topic));
    }

    private static Set<String> selectWrites(ApplicationUse application, Predicate<String> condition) {
        return application.writes().stream().filter(condition).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether the application writes topics, but none whose growth could only be its own. */
    boolean sharesAllWrites(ApplicationUse application) {
        Set<String> own = listOutput(application);
        select(other -> !other.equals(application)).forEach(other -> own.removeAll(other.writes()));
        return own.isEmpty() && !listOutput(application).isEmpty();
    }

    /** Returns the writers of each topic that has several. The unclaimed producers may be any number. */
    Map<String, List<ApplicationUse>> indexSharedOutput() {
        Map<String, List<ApplicationUse>> writers = new HashMap<>();
        applications.forEach(
                writer -> listOutput(writer).forEach(topic -> writers.computeIfAbsent(topic, key -> new ArrayList<>())
                        .add(writer)));
        writers.values()
                .removeIf(found -> found.size() == 1
                        && !Application.isReserved(found.get(0).name()));
        return writers;
    }

    /** Returns whether a writer can go back after its release: MirrorMaker runs, and its unit reads nothing that it writes. */
    public boolean canReturnAfterWriting(ApplicationUse application) {
        List<ApplicationUse> unit = listUnit(application);
        return isMirrored
                && unit.stream()
                        .allMatch(reader -> reader.internalTopics().isEmpty()
                                && unit.stream()
                                        .allMatch(writer -> Collections.disjoint(reader.reads(), writer.writes())));
    }

    /** Returns false for an application whose instances can change clusters one by one. */
    public boolean needsStop(ApplicationUse application) {
        return application.isWriter()
                ? application.isProcessor()
                        || !listOrderedWrites(application).isEmpty()
                        || !listSharedDeadLetters(application).isEmpty()
                        || !application.connectClusters().isEmpty()
                : isMirrored;
    }

    private List<ApplicationUse> listDependencies(ApplicationUse application) {
        return dependencies.computeIfAbsent(application.name(), name -> {
            Set<String> ordered = listOrderedWrites(application);
            return select(other -> !Collections.disjoint(ordered, other.writes())
                    || (!Collections.disjoint(application.groups(), other.groups())
                            && needsStop(application)
                            && needsStop(other))
                    || followsByTopics(application, other));
        });
    }

    private boolean followsByTopics(ApplicationUse application, ApplicationUse other) {
        if (isMirrored || !other.isWriter()) {
            return other.readsFrom(application);
        }
        return application.isWriter() && application.readsFrom(other);
    }

    private boolean reaches(ApplicationUse from, ApplicationUse to) {
        return reachable
                .computeIfAbsent(from.name(), name -> collectReachable(from, new HashSet<>()))
                .contains(to.name());
    }

    private Set<String> collectReachable(ApplicationUse from, Set<String> found) {
        if (found.add(from.name())) {
            listDependencies(from).forEach(next -> collectReachable(next, found));
        }
        return found;
    }

    private List<ApplicationUse> select(Predicate<ApplicationUse> condition) {
        return applications.stream().filter(condition).toList();
    }
}
