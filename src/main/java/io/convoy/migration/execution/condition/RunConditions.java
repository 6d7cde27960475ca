package io.convoy.migration.execution.condition;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The conditions that are stored with a run: the latest report of each source. An empty report says that the source
 * found nothing. A missing report says nothing, as after a poll by an earlier release.
 */
public record RunConditions(List<Report> reports) {

    public static final RunConditions NONE = new RunConditions(List.of());

    /** A part of the runner that reports conditions, independently of the others. */
    public enum Source {
        /** Changes outside the run. The report lasts while the run needs attention. */
        DRIFT,
        /** Holds, windows and limits. The report lasts while the run is driven at the same step. */
        ADMISSION,
        /** The step's checks and its handler. The report lasts while the run is at the same step. */
        STEP,
        /** The watchers, which span steps. The report lasts until the run ends. */
        WATCHERS
    }

    /** Everything that one source found at one time. */
    public record Report(Source source, Instant observedAt, List<Condition> conditions) {
        public Report {
            conditions = List.copyOf(conditions);
        }
    }

    public RunConditions {
        reports = reports.stream().sorted(Comparator.comparing(Report::source)).toList();
    }

    /** Lists all conditions in the order of their sources. */
    public List<Condition> list() {
        return reports.stream()
                .flatMap(report -> report.conditions().stream())
                .distinct()
                .toList();
    }

    public List<Condition> listFrom(Source source) {
        return findReport(source).map(Report::conditions).orElse(List.of());
    }

    public Optional<Report> findReport(Source source) {
        return reports.stream().filter(report -> report.source() == source).findFirst();
    }

    /** Returns a copy in which these conditions replace the source's earlier ones. */
    public RunConditions withReport(Source source, List<Condition> conditions, Instant observedAt) {
        return new RunConditions(Stream.concat(
                        retain(other -> other != source).reports.stream(),
                        Stream.of(new Report(source, observedAt, conditions)))
                .toList());
    }

    public RunConditions retain(Predicate<Source> isKept) {
        return new RunConditions(
                reports.stream().filter(report -> isKept.test(report.source())).toList());
    }

    /** Finds the step's first report of an application in trouble, which matters more than the step's question. */
    public Optional<Condition> findApplicationTrouble() {
        return listFrom(Source.STEP).stream()
                .filter(condition -> condition.hasCode(RunCode.APPLICATION_UNCONFIRMED)
                        || condition.hasCode(KafkaCode.APPLICATION_HELD_UP)
                        || condition.hasCode(KafkaCode.APPLICATION_STALLED))
                .findFirst();
    }

    public boolean asksToStartClients() {
        return listFrom(Source.STEP).stream().anyMatch(Condition::asksToStartClients);
    }
}
