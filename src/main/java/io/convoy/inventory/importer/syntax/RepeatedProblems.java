package io.convoy.inventory.importer.syntax;

import io.convoy.common.base.Problem;
import io.convoy.common.base.Texts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports a cause once if it affects many lines, as a wrongly mapped column does. */
final class RepeatedProblems {

    private static final int MAX_REPETITIONS = 5;
    private static final int MAX_LISTED_LINES = 20;
    private static final Pattern VALUES = Pattern.compile("'[^']*'|\\d+");

    private RepeatedProblems() {}

    /** Problems have one cause if they concern the same key, and differ only in quoted values and numbers. */
    static List<Problem> collapse(List<Problem> problems) {
        Map<List<String>, List<Problem>> byCause = problems.stream()
                .collect(Collectors.groupingBy(
                        problem ->
                                List.of(problem.file(), maskValues(problem.pointer()), maskValues(problem.message())),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return byCause.values().stream()
                .flatMap(RepeatedProblems::separateKeys)
                .flatMap(RepeatedProblems::collapseCause)
                .toList();
    }

    /** Similar problems at one position, such as two missing keys, are different causes. */
    private static Stream<List<Problem>> separateKeys(List<Problem> problems) {
        return problems.stream()
                                .map(problem -> List.of(problem.line(), problem.column(), problem.pointer()))
                                .distinct()
                                .count()
                        == problems.size()
                ? Stream.of(problems)
                : problems.stream()
                        .collect(Collectors.groupingBy(Problem::message, LinkedHashMap::new, Collectors.toList()))
                        .values()
                        .stream();
    }

    private static Stream<Problem> collapseCause(List<Problem> problems) {
        if (problems.stream().map(Problem::line).distinct().count() <= MAX_REPETITIONS) {
            return problems.stream();
        }
        Problem first = problems.get(0);
        List<String> others = problems.stream()
                .skip(1)
                .map(problem -> problem.line()
                        + VALUES.matcher(problem.message())
                                .results()
                                .map(MatchResult::group)
                                .filter(value -> value.startsWith("'")
                                        && !first.message().contains(value))
                                .findFirst()
                                .map(value -> " with " + value)
                                .orElse(""))
                .distinct()
                .toList();
        return Stream.of(new Problem(
                first.line(),
                first.column(),
                first.pointer(),
                first.message() + " (likewise in lines " + Texts.abbreviateList(others, MAX_LISTED_LINES) + ")",
                first.file()));
    }

    private static String maskValues(String text) {
        return VALUES.matcher(text).replaceAll("");
    }
}
