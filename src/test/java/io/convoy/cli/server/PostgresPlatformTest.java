package io.convoy.cli.server;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresPlatformTest {

    @ParameterizedTest
    @CsvSource({"Linux, amd64, true", "Linux, aarch64, true", "Mac OS X, x86_64, false", "Mac OS X, aarch64, false"})
    void aPlatformWithBinariesIsAccepted(String system, String architecture, boolean hasGlibc) {
        assertThatNoException()
                .isThrownBy(() -> new PostgresPlatform(system, architecture).requireSupported(loader -> hasGlibc));
    }

    @ParameterizedTest
    @CsvSource({
        "Linux, s390x, true, Linux on s390x",
        "FreeBSD, amd64, true, FreeBSD on amd64",
        "Linux, amd64, false, Linux without glibc"
    })
    void anyOtherPlatformIsToldToUseAnExternalDatabase(
            String system, String architecture, boolean hasGlibc, String platform) {
        assertThatIllegalStateException()
                .isThrownBy(() -> new PostgresPlatform(system, architecture).requireSupported(loader -> hasGlibc))
                .withMessageContainingAll(platform, "QUARKUS_DATASOURCE_JDBC_URL");
    }
}
