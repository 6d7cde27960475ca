package io.convoy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A page of the manual that a test generates. {@code -Dconvoy.samples.write=true} writes it. */
public record GeneratedPage(Path path) {

    public static GeneratedPage inReference(String name) {
        return new GeneratedPage(Path.of("docs/reference", name));
    }

    public String read() throws IOException {
        return Files.readString(path);
    }

    /** Checks the part of the page that follows the comment which names the generating test. */
    public void checkRest(Class<?> test, String generated) throws IOException {
        String marker = "<!-- " + test.getSimpleName() + " generates the rest of this page. -->\n";
        String page = read();
        assertThat(page).contains(marker);
        check(page.substring(0, page.indexOf(marker)) + marker + generated);
    }

    public void check(String expected) throws IOException {
        if (Boolean.getBoolean("convoy.samples.write")) {
            Files.writeString(path, expected);
        }
        assertThat(path)
                .as("Run with -Dconvoy.samples.write=true")
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(expected);
    }
}
