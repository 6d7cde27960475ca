package io.convoy.history.past;

import io.convoy.base.ByteSize;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A cluster selector in the recorded program. A cluster matches if it meets all conditions. */
public record SelectorThen(List<Predicate<SubjectThen>> conditions) {

    public static final SelectorThen ALL = new SelectorThen(List.of());

    private static final String QUOTED_LABEL = "label:\"[^\"]*+(?:\"\"[^\"]*+)*+\"";

    private static final Pattern CONDITION =
            Pattern.compile("(" + QUOTED_LABEL + "|[^\\s!<>=]+)\\s*(!=|<=|>=|=|<|>)\\s*(.+)", Pattern.DOTALL);

    public SelectorThen {
        conditions = List.copyOf(conditions);
    }

    public static SelectorThen read(String text) {
        return new SelectorThen(
                ConditionTexts.of(text).stream().map(SelectorThen::condition).toList());
    }

    public boolean admits(SubjectThen subject) {
        return conditions.stream().allMatch(condition -> condition.test(subject));
    }

    private static Predicate<SubjectThen> condition(String text) {
        Matcher parts = CONDITION.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + text + "' is no condition");
        }
        String sign = parts.group(2);
        List<String> values =
                Arrays.stream(parts.group(3).split(",")).map(String::strip).toList();
        return switch (parts.group(1)) {
            case "nodes" -> among(values, value -> subject -> compare(subject.nodes(), sign, Long.parseLong(value)));
            case "data" ->
                among(values, value -> {
                    long bytes = ByteSize.parse(value).bytes();
                    return subject -> compare(subject.dataBytes(), sign, bytes);
                });
            case "name" -> words(sign, values, subject -> Set.of(subject.name()));
            default -> words(sign, values, subject -> subject.in(unquoted(parts.group(1))));
        };
    }

    private static String unquoted(String field) {
        return field.startsWith("label:\"")
                ? "label:"
                        + field.substring("label:\"".length(), field.length() - 1)
                                .replace("\"\"", "\"")
                : field;
    }

    private static Predicate<SubjectThen> among(
            List<String> values, java.util.function.Function<String, Predicate<SubjectThen>> condition) {
        return values.stream().map(condition).reduce(subject -> false, Predicate::or);
    }

    private static Predicate<SubjectThen> words(
            String sign, List<String> values, java.util.function.Function<SubjectThen, Set<String>> words) {
        List<Predicate<String>> patterns =
                values.stream().map(SelectorThen::pattern).toList();
        Predicate<SubjectThen> among = subject -> words.apply(subject).stream()
                .anyMatch(word -> patterns.stream().anyMatch(pattern -> pattern.test(word)));
        return sign.equals("!=") ? among.negate() : among;
    }

    /**
     * Compiles a pattern with {@code *} wildcards. The atomic groups {@code (?>…)} prevent backtracking, so many
     * wildcards cost no more than one.
     */
    private static Predicate<String> pattern(String value) {
        String[] pieces = value.split("\\*", -1);
        if (pieces.length == 1) {
            return value::equals;
        }
        StringBuilder text = new StringBuilder(Pattern.quote(pieces[0]));
        for (int i = 1; i < pieces.length - 1; i++) {
            text.append("(?>.*?").append(Pattern.quote(pieces[i])).append(')');
        }
        return Pattern.compile(text + ".*" + Pattern.quote(pieces[pieces.length - 1]))
                .asMatchPredicate();
    }

    private static boolean compare(long is, String sign, long bound) {
        return switch (sign) {
            case "=" -> is == bound;
            case "!=" -> is != bound;
            case "<" -> is < bound;
            case "<=" -> is <= bound;
            case ">" -> is > bound;
            default -> is >= bound;
        };
    }
}
