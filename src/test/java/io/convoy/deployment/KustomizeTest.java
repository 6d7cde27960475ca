package io.convoy.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.InstalledPrograms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests that the kustomize manifests match the rendered chart. Regenerate them after a change of the chart:
 *
 * <pre>mvn test -Dquick -Dtest=KustomizeTest -Dconvoy.samples.write=true &amp;&amp; git diff k8s</pre>
 */
class KustomizeTest {

    private static final Path FOLDER = Path.of("k8s", "kustomize");
    private static final Path OVERLAYS = FOLDER.resolve("overlays");

    private static final Map<String, ?> USUAL = Map.of();
    private static final Map<String, ?> SINGLE = Map.of("database.own", true);
    private static final Map<String, ?> WATCHED = Map.of("replicas", 3, "monitoring.enabled", true);

    private static final Map<Path, String> RENDERED = Map.of(
            FOLDER.resolve("base/convoy.yaml"), HelmChart.renderYaml(USUAL),
            OVERLAYS.resolve("single/volume.yaml"), added(SINGLE),
            OVERLAYS.resolve("ha/monitoring.yaml"), added(WATCHED));

    @BeforeAll
    static void regenerateOnRequest() throws IOException {
        if (Boolean.getBoolean("convoy.samples.write")) {
            for (Map.Entry<Path, String> file : RENDERED.entrySet()) {
                Files.writeString(file.getKey(), file.getValue());
            }
        }
    }

    /** The objects that are there only with these values. */
    private static String added(Map<String, ?> values) {
        Set<String> usual = HelmChart.renderManifests(USUAL).stream()
                .map(KustomizeTest::identity)
                .collect(Collectors.toSet());
        return Arrays.stream(HelmChart.renderYaml(values).split("(?m)^---\n"))
                .filter(document -> !document.isBlank())
                .filter(document ->
                        !usual.contains(identity(Manifest.parseAll(document).get(0))))
                .map("---\n"::concat)
                .collect(Collectors.joining());
    }

    private static String identity(Manifest manifest) {
        return manifest.kind() + " " + manifest.name();
    }

    @Test
    void theFilesMatchTheRenderedChart() {
        RENDERED.forEach((file, text) -> assertThat(file).hasContent(text));
    }

    @Test
    void theOverlaysInstallTheSameObjectsAsTheChart() throws Exception {
        InstalledPrograms.require("kubectl");

        assertThat(built("single")).containsExactlyInAnyOrderElementsOf(HelmChart.renderManifests(SINGLE));
        assertThat(built("ha")).containsExactlyInAnyOrderElementsOf(HelmChart.renderManifests(WATCHED));
    }

    private static List<Manifest> built(String overlay) throws IOException, InterruptedException {
        Process kubectl = new ProcessBuilder(
                        "kubectl", "kustomize", OVERLAYS.resolve(overlay).toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String yaml = new String(kubectl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(kubectl.waitFor()).isZero();
        return Manifest.parseAll(yaml);
    }
}
