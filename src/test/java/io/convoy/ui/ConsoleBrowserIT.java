package io.convoy.ui;

import io.convoy.cli.demo.DemoDirectory;
import io.convoy.cli.demo.TestInstance;
import io.restassured.RestAssured;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Every page of the console in a real browser, over a program that runs. With the packaged server: a Quarkus in this JVM would leave its
 * class loader on the threads that the tests of real clusters use.
 */
class ConsoleBrowserIT {

    private static final Path PLACE = Path.of("target", "pictured").toAbsolutePath();

    @Test
    void everyPageCanBeReadByEverybody() throws IOException {
        new DemoDirectory(PLACE).deleteServerData();
        try (TestInstance convoy = new TestInstance(PLACE, Map.of())) {
            URI console = convoy.client().resolveUrl("/");
            RestAssured.port = console.getPort();

            PageCheck.checkPages(console, ScreenshotFleet.startMigrating().pages());
        } finally {
            RestAssured.reset();
        }
    }
}
