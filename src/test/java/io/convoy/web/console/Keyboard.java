package io.convoy.web.console;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Operates the browser with the keyboard alone, so that a test fails if Tab does not reach a control. */
public record Keyboard(Browser browser) {

    private static final int MAX_TABS = 150;
    private static final int CONTROL_MODIFIER = 2;
    private static final String FOCUSED_NAME_SCRIPT =
            "(one => one == document.body ? '' : (one.ariaLabel || (one.labels?.[0] ?? one).textContent).trim())(document.activeElement)";

    /** Tabs to the next link, button or field whose name begins with the given text. */
    public Keyboard tabTo(String name) {
        for (int tabs = 0; tabs < MAX_TABS; tabs++) {
            key("Tab", 9, "", 0);
            if (browser.evaluate(FOCUSED_NAME_SCRIPT).asText().startsWith(name)) {
                return this;
            }
        }
        throw new AssertionError("Tab does not reach '" + name + "' in:\n"
                + browser.evaluate("document.body.innerText").asText());
    }

    /** Expands the collapsed section with the given name. */
    public Keyboard expandSection(String name) {
        return tabTo(name).pressEnter();
    }

    /** Follows a link or submits a form, and waits for a new page that contains the text. */
    public Keyboard activateAndAwait(String name, String expectedText) {
        tabTo(name);
        browser.evaluate("window.left = true");
        pressEnter();
        await().atMost(Duration.ofMinutes(2))
                .until(() -> browser.evaluate("!window.left").asBoolean());
        browser.awaitText(expectedText);
        return this;
    }

    Keyboard pressEnter() {
        return key("Enter", 13, "\r", 0);
    }

    Keyboard pressControl(char letter) {
        return key(String.valueOf(letter), Character.toUpperCase(letter), "", CONTROL_MODIFIER);
    }

    public Keyboard type(String text) {
        browser.sendCommand("Input.insertText", Map.of("text", text));
        return this;
    }

    /** Selects a file for the focused field, as the system's file dialog would. */
    Keyboard chooseFile(Path file) {
        String field = browser.sendCommand("Runtime.evaluate", Map.of("expression", "document.activeElement"))
                .at("/result/objectId")
                .asText();
        browser.sendCommand("DOM.setFileInputFiles", Map.of("objectId", field, "files", List.of(file.toString())));
        return this;
    }

    Keyboard key(String key, int code, String text, int modifiers) {
        for (String type : List.of("keyDown", "keyUp")) {
            browser.sendCommand(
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
