package io.convoy.migration.execution.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.DurationText;
import io.convoy.engine.kafka.model.ZooKeeperServerState.ServerMode;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.services.ServicePlanTest;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.engine.kafka.sharedcluster.ZooKeeperPlanTest;
import io.convoy.engine.kafka.twoclusters.TwoClustersTest;
import io.convoy.migration.execution.guard.CheckRow;
import io.convoy.migration.execution.guard.CheckTable;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a change of a table or a sample plan, run this test with {@code -Dconvoy.checks.write=true} and review the difference. */
class CheckListsTest {

    private static final Path PAGES = Path.of("docs/design");
    private static final Pattern GENERATED =
            Pattern.compile("(<!-- CheckListsTest generates this table from (\\w+)\\. -->\n\n)(\\|.*\n)+");

    @Test
    void eachStepOfTheSamplePlansKeepsItsChecks() throws IOException {
        Map<String, ChangePlan> plans = new TreeMap<>(Map.of(
                "drain-out",
                DrainOutPlanBuilder.build("fleet", TwoClustersTest.move()),
                "mirror-maker",
                MirrorMakerPlanBuilder.build("fleet", ServicePlanTest.withConnectAndRegistry()),
                "zookeeper",
                SharedClusterPlanBuilder.build("fleet", ZooKeeperPlanTest.move(ServerMode.LEADER))));
        try (Stream<Path> files = Files.walk(Path.of("changeplans"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".yaml")).toList()) {
                plans.put(file.toString(), PlanSerializer.fromYaml(Files.readString(file)));
            }
        }

        assertThat(plans.values()).extracting(ChangePlan::strategy).hasSameElementsAs(TestChecks.STRATEGIES);
        assertContent(
                Path.of("src/test/resources/checks-by-step.txt"),
                plans.entrySet().stream()
                        .map(plan -> "# " + plan.getKey() + "\n" + formatSteps(plan.getValue()))
                        .collect(Collectors.joining("\n")));
    }

    @Test
    void theDesignPagesShowEveryTable() throws IOException {
        List<CheckTable> shown = new ArrayList<>();
        for (String name : List.of("runs.md", "cassandra.md", "kafka.md", "mirroring.md")) {
            String page = Files.readString(PAGES.resolve(name));
            listTables(page).forEach(shown::add);
            assertContent(
                    PAGES.resolve(name),
                    GENERATED
                            .matcher(page)
                            .replaceAll(match ->
                                    Matcher.quoteReplacement(match.group(1) + formatTable(getTable(match.group(2))))));
        }

        assertThat(shown).containsExactlyInAnyOrderElementsOf(TestChecks.TABLES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cassandra.md", "mirroring.md"})
    void aPageExplainsExactlyTheProofsOfItsTables(String name) throws IOException {
        String page = Files.readString(PAGES.resolve(name));
        Stream<String> explained = page.lines()
                .dropWhile(line -> !line.startsWith("| proof | holds if |"))
                .takeWhile(line -> line.startsWith("|"))
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.split("`", -1)[1]);

        assertThat(explained)
                .hasSameElementsAs(listTables(page)
                        .flatMap(table -> table.rows().stream())
                        .flatMap(row -> findProofName(row).stream())
                        .toList());
    }

    private static void assertContent(Path file, String expected) throws IOException {
        if (Boolean.getBoolean("convoy.checks.write")) {
            Files.writeString(file, expected);
        }
        assertThat(file).as("Run with -Dconvoy.checks.write=true").hasContent(expected);
    }

    private static String formatSteps(ChangePlan plan) {
        return Stream.of(Direction.values())
                .flatMap(direction ->
                        IntStream.range(0, plan.steps().size()).mapToObj(index -> new Position(plan, index, direction)))
                .filter(position -> position.findCurrentStep().isPresent())
                .map(CheckListsTest::formatStep)
                .collect(Collectors.joining());
    }

    private static String formatStep(Position position) {
        StringBuilder line = new StringBuilder(toWords(position.direction()) + " "
                + position.plan().steps().get(position.step()).id().word());
        List<CheckRow> rows = TestChecks.listRowsAt(position).toList();
        for (Class<?> kind : CheckTables.KINDS) {
            List<String> names = rows.stream()
                    .filter(row -> kind.isAssignableFrom(row.kind()))
                    .map(row -> row.type().getSimpleName())
                    .toList();
            assertThat(names).as("%s", line).doesNotHaveDuplicates();
            if (!names.isEmpty()) {
                line.append(" | ").append(formatKind(kind)).append(": ").append(String.join(" ", names));
            }
        }
        return line + "\n";
    }

    private static Stream<CheckTable> listTables(String page) {
        return GENERATED.matcher(page).results().map(match -> getTable(match.group(2)));
    }

    private static CheckTable getTable(String name) {
        return TestChecks.TABLES.stream()
                .filter(table -> table.getClass().getSimpleName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static String formatTable(CheckTable table) {
        return "| check | kind | steps | direction | interval |\n|---|---|---|---|---|\n"
                + table.rows().stream().map(CheckListsTest::formatRow).collect(Collectors.joining());
    }

    private static String formatRow(CheckRow row) {
        return "| `%s` | %s%s%s | %s | %s | %s |\n"
                .formatted(
                        row.type().getSimpleName(),
                        formatKind(row.kind()),
                        findProofName(row).map(name -> " `" + name + "`").orElse(""),
                        row.options().stream()
                                .sorted()
                                .map(option -> ", " + toWords(option))
                                .collect(Collectors.joining()),
                        row.steps().text(),
                        row.directions().equals(CheckRow.BOTH)
                                ? "both"
                                : toWords(row.directions().iterator().next()),
                        row.interval().map(CheckListsTest::formatInterval).orElse("each poll"));
    }

    private static Optional<String> findProofName(CheckRow row) {
        return row.kind() == ClientGateProof.class
                ? Optional.of(((ClientGateProof) TestChecks.createWithoutConnections(row.type())).name())
                : Optional.empty();
    }

    private static String formatInterval(CheckRow.Interval interval) {
        return DurationText.format(interval.base())
                + (interval.perItem().isZero()
                        ? ""
                        : " + " + interval.perItem().toMillis() + " ms per " + interval.item());
    }

    private static String formatKind(Class<?> kind) {
        return kind.getSimpleName().replaceFirst(".*(?=[A-Z])", "").toLowerCase(Locale.ROOT);
    }

    private static String toWords(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
