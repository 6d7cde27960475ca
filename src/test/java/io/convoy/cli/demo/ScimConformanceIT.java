package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.lab.software.LabHome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the independent client scim2-tester, which {@code .ci/install-tools --nightly} installs. */
@Tag("nightly")
class ScimConformanceIT {

    private static final Path PLACE = Path.of("target", "scim-conformance").toAbsolutePath();

    @Test
    @Timeout(600)
    void everyCheckOfTheIndependentClientSucceeds() throws IOException, InterruptedException {

        new DemoDirectory(PLACE).deleteServerData();
        try (TestInstance convoy = new TestInstance(PLACE, Map.of())) {
            String token = convoy.client()
                    .post("/tokens", Map.of("name", "conformance", "roles", List.of("scim")))
                    .path("token")
                    .asText();
            Process tester = new ProcessBuilder(
                            LabHome.userCache()
                                    .resolve("convoy/scim2-tester/bin/python")
                                    .toString(),
                            "src/test/manual/scim/conformance.py",
                            convoy.client().resolveUrl("/scim/v2").toString(),
                            token)
                    .redirectErrorStream(true)
                    .start();
            String output = new String(tester.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertThat(tester.waitFor()).as(output).isZero();
        }
    }
}
