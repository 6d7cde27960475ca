package io.convoy.simulation.search;

import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the moves of a search have reached. */
final class Coverage {

    private final Set<Class<?>> steps = new HashSet<>();
    private final Set<Class<?>> plannedUndos = new HashSet<>();
    private final Set<Class<?>> undos = new HashSet<>();
    private final Set<String> objections = new HashSet<>();
    private final Map<String, Integer> ends = new TreeMap<>();
    private long polls;

    void recordPoll(Position position, Attempt attempt) {
        polls++;
        position.findCurrentStep().ifPresent(step -> (position.direction() == RunState.Direction.BACK ? undos : steps)
                .add(step.getClass()));
        position.plan().steps().get(position.step()).undo().step().ifPresent(undo -> plannedUndos.add(undo.getClass()));
        attempt.findGateClosure()
                .ifPresent(closure -> objections.add(closure.toObjection().name()));
        attempt.progress()
                .flatMap(Progress::request)
                .flatMap(OperatorRequest::objections)
                .orElse(List.of())
                .forEach(objection -> objections.add(
                        objection.name().substring(0, objection.name().indexOf(':'))));
    }

    void recordEnd(RunState end) {
        ends.merge(end.word(), 1, Integer::sum);
    }

    String describe(Strategy strategy) {
        return String.join(
                "\n",
                "polls: " + polls + "; moves that passed: " + ends,
                "unreached steps: "
                        + listNames(strategy.listStepTypes().stream()
                                .filter(type -> !steps.contains(type) && !plannedUndos.contains(type))),
                "unreached undo steps: " + listNames(plannedUndos.stream().filter(type -> !undos.contains(type))),
                "unreached objections: "
                        + strategy.listObjections().stream()
                                .filter(type -> !objections.contains(type))
                                .toList());
    }

    private static List<String> listNames(Stream<Class<?>> types) {
        return types.map(Class::getSimpleName).sorted().toList();
    }
}
