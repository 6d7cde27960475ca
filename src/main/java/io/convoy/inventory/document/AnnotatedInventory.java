package io.convoy.inventory.document;

import java.util.List;
import java.util.stream.Collectors;

/**
 * An inventory file that starts with comments, which tell its reader what was guessed, left out or is in doubt.
 *
 * @param notes the text of each comment
 * @param inventory the YAML after the comments
 */
public record AnnotatedInventory(List<String> notes, String inventory) {

    private static final String COMMENT = "# ";

    public AnnotatedInventory {
        // A note may quote a user's text. Line breaks and control characters are replaced, so that it stays a comment.
        notes = notes.stream()
                .map(note -> note.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", " "))
                .toList();
    }

    /** Splits the result of {@link #toYaml}. */
    public static AnnotatedInventory parse(String yaml) {
        List<String> comments =
                yaml.lines().takeWhile(line -> line.startsWith(COMMENT)).toList();
        int length = comments.stream().mapToInt(line -> line.length() + 1).sum();
        return new AnnotatedInventory(
                comments.stream().map(line -> line.substring(COMMENT.length())).toList(), yaml.substring(length));
    }

    public String toYaml() {
        return notes.stream().map(note -> COMMENT + note + "\n").collect(Collectors.joining("", "", inventory));
    }
}
