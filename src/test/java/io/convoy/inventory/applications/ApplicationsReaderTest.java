package io.convoy.inventory.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.Json;
import io.convoy.common.base.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationsReaderTest {

    @Test
    void theManualsSampleSurvivesBeingWrittenAsYamlAndAsJson() throws IOException {
        String sample = Files.readString(Path.of("docs/guides/applications.md"))
                .replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");
        List<Application> applications = ApplicationsReader.read(sample);

        assertThat(applications)
                .anyMatch(application -> application.webhook().isPresent())
                .allMatch(application -> application.owner().contact().isPresent());
        assertThat(ApplicationsReader.read(ApplicationsWriter.toYaml(applications)))
                .isEqualTo(applications);
        assertThat(ApplicationsReader.read(Json.write(ApplicationsWriter.toDocument(applications))))
                .isEqualTo(applications);
    }

    @ParameterizedTest
    @ValueSource(strings = {"env:CONVOY_TOKEN", "{url: env:BILLING_HOOK, secret: env:CONVOY_TOKEN}"})
    void aReferenceOutsideTheAllowListIsAcceptedWithAWarning(String webhook) {
        String text = "applications: [{name: billing, clusters: c, roles: r, webhook: " + webhook + "}]";

        assertThat(new ApplicationList(1, text, ApplicationsReader.read(text)).listForbiddenSecrets())
                .singleElement()
                .asString()
                .contains("billing: ", "CONVOY_TOKEN", "convoy.secrets.environment");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name: First, clusters: c, roles: r | earlier application
            name: unclaimed, clusters: c, roles: r | reserved
            name: a/b, clusters: c, roles: r | does not fit
            name: a, roles: r | name the clusters
            name: a, clusters: c | No client can belong
            name: a, clusters: c, group: g | did you mean
            name: a, clusters: c, roles: [[r]] | write a name
            name: a, clusters: c, roles: r, webhook: "https://hook.invalid/hunter2" | env:
            """)
    void aMistakeIsReportedWithItsLine(String fields, String message) {
        assertThatThrownBy(() -> ApplicationsReader.read(
                        "applications:\n- {name: first, clusters: c, roles: r}\n- {" + fields + "}"))
                .isInstanceOfSatisfying(Refusal.class, refusal -> assertThat(refusal.problems())
                        .allMatch(problem ->
                                problem.line() == 3 && !problem.toString().contains("hunter2"))
                        .anyMatch(problem -> problem.toString().contains(message)));
    }
}
