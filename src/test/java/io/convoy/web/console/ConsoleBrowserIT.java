package io.convoy.web.console;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks every page of the console in a real browser, over the running program of the sample fleet. */
@Tag("nightly")
class ConsoleBrowserIT {

    @Test
    void everyPageIsAccessible() throws IOException {
        try (ScreenshotFleet fleet = new ScreenshotFleet()) {
            PageCheck.checkPages(fleet.awaitConsole(), fleet.pages());
        }
    }
}
