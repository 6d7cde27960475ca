package io.convoy.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks facts that the build does not enforce because they are spread over several files. */
class DistributionTest {

    /** The default build compiles both source roots together, so only the image's build would notice a reference. */
    @Test
    void productionCodeDoesNotReferToTheLab() throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.walk(Path.of("src", "main", "java"))) {
            sources = files.filter(Files::isRegularFile).toList();
        }
        for (Path source : sources) {
            assertThat(Files.readString(source))
                    .as(source.toString())
                    .doesNotContain("io.convoy.lab", "io.convoy.cli.demo", "DemoCommand");
        }
    }

    @Test
    void theImageAndTheChartHaveTheProjectsVersion() throws IOException {
        String version = find("<version>(.*?)</version>", "pom.xml");

        assertThat(find("<version>(.*?)</version>", "docker/pom.xml")).isEqualTo(version);
        assertThat(find("appVersion: (.*)", "k8s/chart/convoy/Chart.yaml")).isEqualTo(version);
    }

    @Test
    void theConsoleLoadsTheDeclaredVersionOfHtmx() throws IOException {
        String script = find("src=\"(/webjars/htmx.*?)\"", "src/main/resources/templates/layout.html");

        assertThat(getClass().getResource("/META-INF/resources" + script)).isNotNull();
    }

    private static String find(String regex, String file) throws IOException {
        Matcher matcher = Pattern.compile(regex).matcher(Files.readString(Path.of(file)));
        assertThat(matcher.find()).as("%s in %s", regex, file).isTrue();
        return matcher.group(1);
    }
}
