package io.convoy.cli.output;

import io.convoy.migration.plan.compare.ChangeTopic;
import io.convoy.web.api.plans.PlanDifferenceBody;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Formats the differences between two revisions of a plan, one line for each. A <em>fact</em> is a property that was
 * read from the cluster at planning time, and a <em>finding</em> is a result of the checks made then. In each change,
 * {@code then} is the old value and {@code now} the new one.
 */
public final class PlanDifferenceFormatter {

    private static final Map<String, String> SIGNS = Map.of("ADDED", "+", "REMOVED", "-", "CHANGED", "~");

    private PlanDifferenceFormatter() {}

    /** Formats the differences between two plans as lines of text. The list is empty if nothing differs. */
    public static List<String> formatLines(PlanDifferenceBody difference) {
        if (!difference.inWords().isEmpty()) {
            return formatTopics(ChangeTopic.ofOnePlan(difference.inWords()));
        }
        // A server of an older release does not send inWords, the differences as sentences, so format the raw changes.
        List<String> lines = new ArrayList<>();
        addFields(lines, "~ ", difference.fields());
        difference.steps().forEach(step -> {
            lines.add(findSign(step.kind()) + " step " + step.id() + "  " + step.title());
            addFields(lines, "    ", step.fields());
        });
        difference
                .facts()
                .forEach(fact -> lines.add("~ fact " + fact.name() + ": " + describeChange(fact.then(), fact.now())));
        difference
                .findings()
                .forEach(finding -> lines.add(findSign(finding.kind()) + " " + finding.severity() + " "
                        + finding.subject() + ": " + finding.message()));
        return lines;
    }

    private static List<String> formatTopics(List<ChangeTopic> topics) {
        List<String> lines = new ArrayList<>();
        ChangeTopic.groupBySection(topics).forEach((section, topicsOfSection) -> {
            lines.add(section.heading());
            for (ChangeTopic topic : topicsOfSection) {
                lines.add("  " + topic.subject());
                topic.variants().forEach(variant -> lines.add("    " + variant.text()));
            }
        });
        return lines;
    }

    private static void addFields(List<String> lines, String prefix, List<PlanDifferenceBody.Field> fields) {
        fields.forEach(field -> lines.add(prefix + field.pointer() + ": " + describeChange(field.then(), field.now())));
    }

    static String describeChange(@Nullable String before, @Nullable String after) {
        return Objects.requireNonNullElse(before, "(nothing)") + " → " + Objects.requireNonNullElse(after, "(nothing)");
    }

    private static String findSign(String kind) {
        return SIGNS.getOrDefault(kind, "~");
    }
}
