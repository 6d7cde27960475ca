package io.convoy.web.console;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;

/**
 * Checks the accessibility of pages with axe, in every colour scheme and at a phone's width. It also takes the
 * screenshots for the manual.
 */
public final class PageCheck {

    private static final Path SCREENSHOT_DIRECTORY = Path.of(System.getProperty("convoy.pictures", "target/console"));
    private static final int DESKTOP_WIDTH = 1440;
    private static final int PHONE_WIDTH = 360;
    private static final int HEIGHT = 900;

    private static final String VIOLATIONS_SCRIPT = """
            axe.run(%s).then(found => found.violations.map(one => one.id + ': ' + one.nodes.map(node => node.html).join(' ')).join('\\n'))
            """;

    private static final String ALL_RULES = "{resultTypes: ['violations']}";

    /** Another colour scheme changes nothing else. */
    private static final String COLOUR_RULES =
            "{resultTypes: ['violations'], runOnly: ['color-contrast', 'link-in-text-block']}";

    /** Another width changes no colour, and measuring contrast takes most of the time. */
    private static final String LAYOUT_RULES =
            "{resultTypes: ['violations'], rules: {'color-contrast': {enabled: false}}}";

    private static final String OVERFLOW_SCRIPT = """
            document.documentElement.scrollWidth <= innerWidth ? '' : [...document.querySelectorAll('body *')]
                .filter(one => one.getBoundingClientRect().right > innerWidth).map(one => one.outerHTML.slice(0, 200)).join('\\n')
            """;

    private PageCheck() {}

    /**
     * Checks the pages, and fails with all the problems found.
     *
     * @param paths the path of each page, keyed by the name of its screenshot
     */
    public static void checkPages(URI console, Map<String, String> paths) throws IOException {
        SoftAssertions softly = new SoftAssertions();
        try (Browser browser = Browser.start()) {
            for (Map.Entry<String, String> page : paths.entrySet()) {
                browser.emulateDisplay(DESKTOP_WIDTH, HEIGHT, Browser.ColourScheme.LIGHT);
                browser.openPage(console.resolve(page.getValue()).toString());
                browser.saveScreenshot(SCREENSHOT_DIRECTORY.resolve(page.getKey() + ".png"));
                browser.evaluate(readAxeScript());
                for (Browser.ColourScheme scheme : Browser.ColourScheme.values()) {
                    browser.emulateDisplay(DESKTOP_WIDTH, HEIGHT, scheme);
                    checkCurrentPage(
                            softly,
                            browser,
                            page.getKey() + " in " + scheme,
                            scheme == Browser.ColourScheme.LIGHT ? ALL_RULES : COLOUR_RULES);
                }
                browser.emulateDisplay(PHONE_WIDTH, HEIGHT, Browser.ColourScheme.LIGHT);
                checkCurrentPage(softly, browser, page.getKey() + " on a phone", LAYOUT_RULES);
            }
            softly.assertThat(browser.errors()).isEmpty();
        }
        softly.assertAll();
    }

    /** Checks and photographs a page that only a form leads to. */
    static void checkOpenPage(Browser browser, String name) throws IOException {
        SoftAssertions softly = new SoftAssertions();
        browser.emulateDisplay(DESKTOP_WIDTH, HEIGHT, Browser.ColourScheme.LIGHT);
        browser.saveScreenshot(SCREENSHOT_DIRECTORY.resolve(name + ".png"));
        browser.evaluate(readAxeScript());
        browser.emulateDisplay(PHONE_WIDTH, HEIGHT, Browser.ColourScheme.LIGHT);
        checkCurrentPage(softly, browser, name + " on a phone", LAYOUT_RULES);
        browser.emulateDisplay(DESKTOP_WIDTH, HEIGHT, Browser.ColourScheme.LIGHT);
        softly.assertAll();
    }

    private static void checkCurrentPage(SoftAssertions softly, Browser browser, String page, String axeOptions) {
        softly.assertThat(browser.evaluate(VIOLATIONS_SCRIPT.formatted(axeOptions))
                        .asText("axe did not answer"))
                .as(page)
                .isEmpty();
        softly.assertThat(browser.evaluate(OVERFLOW_SCRIPT).asText())
                .as("%s is wider than the window", page)
                .isEmpty();
    }

    private static String readAxeScript() throws IOException {
        try (InputStream script = requireNonNull(PageCheck.class.getResourceAsStream("/axe.min.js"))) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
