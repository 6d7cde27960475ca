package io.convoy.program.selection;

import io.convoy.base.ByteSize;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One condition of a {@link Selector}. */
public record Condition(String field, Comparison comparison, List<String> values) {

    private static final String QUOTED_LABEL = "label:\"[^\"]*+(?:\"\"[^\"]*+)*+\"";

    private static final Pattern FORM =
            Pattern.compile("(" + QUOTED_LABEL + "|\\S+?)\\s*(!=|<=|>=|=|<|>)\\s*(.+)", Pattern.DOTALL);
    private static final Set<String> NUMBERS = Set.of("nodes", "data");

    /** The comparison operator of a condition. */
    enum Comparison {
        IS("="),
        IS_NOT("!="),
        LESS("<"),
        AT_MOST("<="),
        MORE(">"),
        AT_LEAST(">=");

        private final String sign;

        Comparison(String sign) {
            this.sign = sign;
        }

        static Comparison of(String sign) {
            return Arrays.stream(values())
                    .filter(one -> one.sign.equals(sign))
                    .findFirst()
                    .orElseThrow();
        }

        boolean holds(int order) {
            return switch (this) {
                case IS -> order == 0;
                case IS_NOT -> order != 0;
                case LESS -> order < 0;
                case AT_MOST -> order <= 0;
                case MORE -> order > 0;
                case AT_LEAST -> order >= 0;
            };
        }
    }

    public Condition {
        values = List.copyOf(values);
    }

    /** Parses a condition, and throws an {@link IllegalArgumentException} that explains any mistake in the text. */
    static Condition parse(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("'" + text
                    + "' is not a condition: write kind=kafka, region!=aws/us-east-1, nodes<=12, data<5TiB or"
                    + " label:\"cost center\"=CC-1");
        }
        String field = matcher.group(1);
        List<String> values = SelectorParts.values(matcher.group(3));
        Condition condition = new Condition(field, Comparison.of(matcher.group(2)), canonical(field, values));
        condition.check(text);
        return condition;
    }

    private static List<String> canonical(String field, List<String> values) {
        if (NUMBERS.contains(field)) {
            return values;
        }
        return field.equals("name")
                ? values.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList()
                : values.stream().map(new Dimension(field)::canonical).toList();
    }

    /**
     * Returns whether the condition parses but is probably a typo. For example, {@code tier==gold} selects a tier named
     * {@code =gold}, and {@code kind=kafka, tier=gold} selects a kind named {@code tier=gold}.
     */
    public boolean isMiswritten() {
        return values.stream().anyMatch(value -> value.isEmpty() || value.startsWith("="))
                || (!field.startsWith("label:") && values.stream().skip(1).anyMatch(value -> value.contains("=")));
    }

    private void check(String text) {
        if (NUMBERS.contains(field)) {
            values.forEach(this::amount);
            return;
        }
        if (comparison != Comparison.IS && comparison != Comparison.IS_NOT) {
            throw new IllegalArgumentException("'" + text + "': only nodes and data can be compared with < and >");
        }
        if (!field.equals("name")) {
            new Dimension(field);
        }
    }

    boolean admits(Subject subject) {
        if (NUMBERS.contains(field)) {
            long is = field.equals("nodes") ? subject.nodes() : subject.dataBytes();
            return values.stream().anyMatch(value -> comparison.holds(Long.compare(is, amount(value))));
        }
        boolean among = words(subject).stream()
                .anyMatch(word -> values.stream().anyMatch(value -> Wildcards.fits(word, value)));
        return comparison == Comparison.IS ? among : !among;
    }

    private Set<String> words(Subject subject) {
        return field.equals("name")
                ? Set.of(subject.name().value())
                : subject.traits().in(new Dimension(field));
    }

    private long amount(String value) {
        if (field.equals("data")) {
            return ByteSize.parse(value).bytes();
        }
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + value + "' is not a number of nodes", e);
        }
    }
}
