package io.convoy.ui;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Operates the browser with the keyboard alone, so that a test fails if Tab does not reach a control. */
record Keyboard(Browser browser) {

    private static final int MOST_TABS = 150;
    private static final int CONTROL = 2;
    private static final String FOCUSED =
            "(one => one == document.body ? '' : (one.ariaLabel || (one.labels?.[0] ?? one).textContent).trim())(document.activeElement)";

    /** Tabs to the next link, button or field whose name begins with the given text. */
    Keyboard tabTo(String name) {
        for (int tabs = 0; tabs < MOST_TABS; tabs++) {
            key("Tab", 9, "", 0);
            if (browser.evaluate(FOCUSED).asText().startsWith(name)) {
                return this;
            }
        }
        throw new AssertionError("Tab does not reach '" + name + "' in:\n"
                + browser.evaluate("document.body.innerText").asText());
    }

    /** Expands the collapsed section with the given name. */
    Keyboard unfold(String name) {
        return tabTo(name).enter();
    }

    /** Follows a link or submits a form, and waits for a new page that contains the text. */
    Keyboard press(String name, String words) {
        tabTo(name);
        browser.evaluate("window.left = true");
        enter();
        await().atMost(Duration.ofMinutes(2))
                .until(() -> browser.evaluate("!window.left").asBoolean());
        browser.awaitText(words);
        return this;
    }

    Keyboard enter() {
        return key("Enter", 13, "\r", 0);
    }

    Keyboard control(char letter) {
        return key(String.valueOf(letter), Character.toUpperCase(letter), "", CONTROL);
    }

    Keyboard type(String text) {
        browser.call("Input.insertText", Map.of("text", text));
        return this;
    }

    /** Selects a file for the focused field, as the system's file dialog would. */
    Keyboard choose(Path file) {
        String field = browser.call("Runtime.evaluate", Map.of("expression", "document.activeElement"))
                .at("/result/objectId")
                .asText();
        browser.call("DOM.setFileInputFiles", Map.of("objectId", field, "files", List.of(file.toString())));
        return this;
    }

    Keyboard key(String key, int code, String text, int modifiers) {
        for (String type : List.of("keyDown", "keyUp")) {
            browser.call(
                    "Input.dispatchKeyEvent",
                    Map.of(
                            "type",
                            type,
                            "key",
                            key,
                            "windowsVirtualKeyCode",
                            code,
                            "text",
                            text,
                            "modifiers",
                            modifiers));
        }
        return this;
    }
}
