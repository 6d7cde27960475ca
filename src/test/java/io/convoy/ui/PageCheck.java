package io.convoy.ui;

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
 * screenshots for {@code docs/console.md}.
 */
public final class PageCheck {

    private static final Path PICTURES = Path.of(System.getProperty("convoy.pictures", "target/console"));
    private static final int WIDE = 1280;
    private static final int PHONE = 360;
    private static final int HEIGHT = 860;

    private static final String VIOLATIONS = """
            axe.run().then(found => found.violations.map(one => one.id + ': ' + one.nodes.map(node => node.html).join(' ')).join('\\n'))
            """;

    private static final String WIDER = """
            document.documentElement.scrollWidth <= innerWidth ? '' : [...document.querySelectorAll('body *')]
                .filter(one => one.getBoundingClientRect().right > innerWidth).map(one => one.outerHTML.slice(0, 200)).join('\\n')
            """;

    private PageCheck() {}

    /**
     * Checks the pages, and fails with all the problems found.
     *
     * @param paths the path of each page, keyed by the name of its screenshot
     */
    public static void all(URI console, Map<String, String> paths) throws IOException {
        SoftAssertions pages = new SoftAssertions();
        try (Browser browser = Browser.start()) {
            for (Map.Entry<String, String> page : paths.entrySet()) {
                browser.see(WIDE, HEIGHT, Browser.Colours.LIGHT);
                browser.open(console.resolve(page.getValue()).toString());
                browser.picture(PICTURES.resolve(page.getKey() + ".png"));
                browser.evaluate(axe());
                for (Browser.Colours colours : Browser.Colours.values()) {
                    browser.see(WIDE, HEIGHT, colours);
                    check(pages, browser, page.getKey() + " in " + colours);
                }
                browser.see(PHONE, HEIGHT, Browser.Colours.LIGHT);
                check(pages, browser, page.getKey() + " on a phone");
            }
            pages.assertThat(browser.complaints()).isEmpty();
        }
        pages.assertAll();
    }

    private static void check(SoftAssertions pages, Browser browser, String page) {
        pages.assertThat(browser.evaluate(VIOLATIONS).asText("axe did not answer"))
                .as(page)
                .isEmpty();
        pages.assertThat(browser.evaluate(WIDER).asText())
                .as("%s is wider than the window", page)
                .isEmpty();
    }

    private static String axe() throws IOException {
        try (InputStream script = requireNonNull(PageCheck.class.getResourceAsStream("/axe.min.js"))) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
