package io.convoy.deployment;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import com.marcnuri.helm.TemplateCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/** Lints and renders Convoy's Helm chart with Helm itself. */
final class HelmChart {

    static final Path DIRECTORY = Path.of("k8s/chart/convoy");

    static final Path EKS_VALUES = Path.of("k8s/chart/eks.yaml");

    private static final Helm HELM = new Helm(DIRECTORY);

    private HelmChart() {}

    static LintResult lint() {
        return HELM.lint().strict().call();
    }

    /** Renders the chart with the given values, whose keys are written as for {@code --set}. */
    static List<Manifest> renderManifests(Map<String, ?> values, Path... valueFiles) {
        return Manifest.parseAll(renderYaml(values, valueFiles));
    }

    /**
     * Renders the pod of {@code helm test}. Helm keeps hooks apart from a release's objects, so the hook annotation is
     * removed in a copy of the chart.
     */
    static Manifest renderTestPod(Path tempDirectory) {
        try {
            FileUtils.copyDirectory(DIRECTORY.toFile(), tempDirectory.toFile());
            Path pod = tempDirectory.resolve("templates/tests/ready.yaml");
            Files.writeString(pod, Files.readString(pod).replace("helm.sh/hook", "hook"));
            return Manifest.parseAll(new Helm(tempDirectory).template().call()).stream()
                    .filter(manifest -> manifest.kind().equals("Pod"))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String renderYaml(Map<String, ?> values, Path... valueFiles) {
        TemplateCommand command = HELM.template().withName("convoy").withNamespace("convoy");
        Stream.of(valueFiles).forEach(command::withValuesFile);
        values.forEach(command::set);
        return command.call().replaceAll("(?m)^# Source: .*\n", "");
    }
}
