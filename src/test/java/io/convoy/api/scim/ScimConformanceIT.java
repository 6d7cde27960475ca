package io.convoy.api.scim;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.api.TokensForTests;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the independent client scim2-tester, which {@code .ci/install-tools --nightly} installs. */
@Tag("nightly")
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ScimConformanceIT {

    @Test
    @Timeout(600)
    void everyCheckOfTheIndependentClientSucceeds() throws IOException, InterruptedException {
        Path cache =
                Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"));
        Process tester = new ProcessBuilder(
                        cache.resolve("convoy/scim2-tester/bin/python").toString(),
                        "src/test/manual/scim/conformance.py",
                        "http://127.0.0.1:" + RestAssured.port + "/scim/v2",
                        TokensForTests.createToken("conformance", "scim"))
                .redirectErrorStream(true)
                .start();
        String output = new String(tester.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(tester.waitFor()).as(output).isZero();
    }
}
