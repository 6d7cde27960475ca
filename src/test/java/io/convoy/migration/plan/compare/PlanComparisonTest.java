package io.convoy.migration.plan.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.convoy.common.base.ClusterName;
import io.convoy.migration.plan.compare.PlanChange.Section;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.SamplePlans;
import io.convoy.migration.plan.model.Undo;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlanComparisonTest {

    private static final PlannedStep A = SamplePlans.gate("010-a", "A?");
    private static final PlannedStep B = SamplePlans.gate("020-b", "B?");

    /** Each edit must be visible, and distinguishable from every other edit. */
    @Test
    void noEditOfAPlanIsHidden() throws IOException {
        ChangePlan reference = shorten(SamplePlans.read("demo/clicks"));
        List<ChangePlan> edits = new ArrayList<>();
        JsonNode tree = PlanSerializer.toTree(reference);
        collectEdits(tree, tree, edits);
        Set<ChangePlan> distinctPlans = new HashSet<>(edits);
        distinctPlans.add(reference);

        assertThat(distinctPlans).hasSizeGreaterThan(300);
        assertThat(distinctPlans.stream().map(plan -> PlanComparison.betweenRevisions(reference, plan)))
                .doesNotHaveDuplicates();
    }

    @Test
    void durationsAreReadableAndNeverRoundedToEquality() {
        assertThat(describe(List.of(pretend("PT5S")), List.of(pretend("PT10S"))))
                .containsExactly("lasting: 10 s instead of 5 s");
        assertThat(describe(List.of(pretend("PT1H1M")), List.of(pretend("PT1H1M1S"))))
                .containsExactly("lasting: 1 h 1 min 1 s instead of 1 h 1 min");
    }

    @Test
    void anAddedStepIsDescribedByHowItDiffersFromOneLikeIt() {
        assertThat(describe(
                        List.of(A, B),
                        List.of(A, SamplePlans.gate("020-new", "New?"), SamplePlans.gate("030-b", "B?"))))
                .containsExactly("new “Title”, after a", "new: question: New? instead of A?");
    }

    @Test
    void anAddedStepOfANewKindIsDescribedInFull() {
        assertThat(describe(List.of(pretend("PT5S")), List.of(pretend("PT5S"), B)))
                .contains("b “Title”, after wait", "(step gate; question B?)", "expected to take 1 min 30 s");
    }

    @Test
    void aStepThatHasMovedIsReported() {
        assertThat(PlanComparison.betweenRevisions(SamplePlans.of(A, B), SamplePlans.of(B, A))
                        .changes())
                .containsExactly(new PlanChange(Section.STEPS, "Moved", "a “Title”, after b"));
    }

    @Test
    void nodesThatChangeAlikeShareOneSentence() {
        assertThat(describe(List.of(retire("small", "n1", "n2")), List.of(retire("large", "n1", "n2"))))
                .containsExactly("nodes: all 2: node size: large instead of small");
        assertThat(describe(List.of(retire("small", "n1", "n2")), List.of(retire("small", "n1", "n3"))))
                .containsExactly("nodes: adds n3 (rack r1; nodeSize small)", "nodes: removes n2");
    }

    @Test
    void nodesThatDifferOnlyInTheirNamesAreListedTogether() {
        assertThat(describe(
                        List.of(retire("small", "a-1", "a-2", "a-3")), List.of(retire("large", "b-1", "b-2", "b-3"))))
                .containsExactly("nodes: adds b-{1, 2, 3} (rack r1; nodeSize large)", "nodes: removes all 3");
    }

    @Test
    void aDifferenceThatSeveralPlansShareIsListedOnce() {
        PlanComparison one =
                PlanComparison.betweenRevisions(SamplePlans.of(pretend("PT5S")), SamplePlans.of(pretend("PT6S")));
        ClusterName first = new ClusterName("first");
        ClusterName second = new ClusterName("second");

        List<ChangeTopic> topics = ChangeTopic.collect(Map.of(first, one.changes(), second, one.changes()));

        assertThat(topics).hasSize(1);
        assertThat(topics.get(0).variants()).singleElement().satisfies(variant -> assertThat(variant.clusters())
                .containsExactlyInAnyOrder(first, second));
    }

    @Test
    void plansAreAlikeHoweverOftenAKindOfStepRepeats() {
        String group = PlanShape.groupIdOf(SamplePlans.of(A));
        Finding blocker = new Finding(Finding.Severity.BLOCKER, "node", "It is down.", "Start it.");

        assertThat(PlanShape.groupIdOf(SamplePlans.of(A, B))).isEqualTo(group);
        assertThat(PlanShape.groupIdOf(SamplePlans.of(B, pretend("PT5S")))).isNotEqualTo(group);
        assertThat(PlanShape.groupIdOf(SamplePlans.of(A).withFindings(List.of(blocker))))
                .isNotEqualTo(group);
    }

    private static List<String> describe(List<PlannedStep> before, List<PlannedStep> after) {
        return PlanComparison.betweenRevisions(
                        SamplePlans.of(List.of(), List.of(), before), SamplePlans.of(List.of(), List.of(), after))
                .changes()
                .stream()
                .map(PlanChange::text)
                .toList();
    }

    private static PlannedStep pretend(String lasting) {
        return SamplePlans.step(
                "010-wait", new GeneralStep.Pretend("copying", Duration.parse(lasting)), Undo.none("None."));
    }

    private static PlannedStep retire(String size, String... names) {
        List<PlannedNode> nodes = Stream.of(names)
                .map(name -> new PlannedNode(name, "r1", Optional.empty(), Optional.of(size), Optional.empty()))
                .toList();
        return SamplePlans.step(
                "010-retire", new GeneralStep.RetireNodes("dc", "kafka", "3.9.2", nodes), Undo.none("None."));
    }

    /** Keeps every third step, because the number of edits and the time for each both grow with the plan. */
    private static ChangePlan shorten(ChangePlan plan) {
        List<PlannedStep> steps = IntStream.range(0, plan.steps().size())
                .filter(index -> index % 3 == 1)
                .mapToObj(plan.steps()::get)
                .toList();
        return new ChangePlan(
                plan.fleet(),
                plan.cluster(),
                plan.strategy(),
                plan.summary(),
                plan.findings(),
                plan.facts(),
                steps,
                plan.overview());
    }

    /** Changes each value, removes each field and element, and repeats and swaps the elements of each list. */
    private static void collectEdits(JsonNode root, JsonNode node, List<ChangePlan> edits) {
        if (node instanceof ObjectNode object) {
            for (String field :
                    object.properties().stream().map(Map.Entry::getKey).toList()) {
                tryEdit(root, object, edited -> edited.set(field, alter(edited.get(field))), edits);
                tryEdit(root, object, edited -> edited.remove(field), edits);
            }
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                int index = i;
                tryEdit(root, array, edited -> edited.set(index, alter(edited.get(index))), edits);
                tryEdit(root, array, edited -> edited.remove(index), edits);
                tryEdit(root, array, edited -> edited.add(edited.get(index)), edits);
                tryEdit(root, array, edited -> edited.insert(index + 1, edited.remove(index)), edits);
            }
        }
        List<JsonNode> children = node.valueStream().toList();
        children.forEach(child -> collectEdits(root, child, edits));
    }

    private static JsonNode alter(JsonNode value) {
        if (value.isNumber()) {
            return IntNode.valueOf(value.asInt() + 1);
        }
        if (value.isBoolean()) {
            return BooleanNode.valueOf(!value.asBoolean());
        }
        String text = value.asText();
        Map<String, String> keywords =
                Map.of("BINDING", "REVIEW", "REVIEW", "BINDING", "NOTE", "WARNING", "WARNING", "NOTE");
        return value.isTextual()
                ? TextNode.valueOf(
                        text.startsWith("PT")
                                ? Duration.parse(text).plusSeconds(1).toString()
                                : keywords.getOrDefault(text, text + "x"))
                : value;
    }

    /** Adds the edited plan if it is a valid plan, and restores the node. */
    private static <N extends JsonNode> void tryEdit(JsonNode root, N node, Consumer<N> edit, List<ChangePlan> edits) {
        List<JsonNode> elements = node.valueStream().toList();
        Map<String, JsonNode> fields = new LinkedHashMap<>();
        node.properties().forEach(field -> fields.put(field.getKey(), field.getValue()));
        edit.accept(node);
        parse(root).ifPresent(edits::add);
        if (node instanceof ObjectNode object) {
            object.removeAll().setAll(fields);
        } else {
            ((ArrayNode) node).removeAll().addAll(elements);
        }
    }

    private static Optional<ChangePlan> parse(JsonNode tree) {
        try {
            return Optional.of(PlanSerializer.fromJson("{\"apiVersion\":\"convoy/v1\",\"kind\":\"ChangePlan\","
                    + tree.toString().substring(1)));
        } catch (IllegalArgumentException invalidPlan) {
            return Optional.empty();
        }
    }
}
