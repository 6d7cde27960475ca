package io.convoy.inventory.file;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads JSON token by token into the same tree as YAML, with the line and column of every value. */
public final class JsonTree {

    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();

    private final Problems problems;
    private final TreeBuilder tree;

    private JsonTree(Problems problems, int deepest) {
        this.problems = problems;
        this.tree = new TreeBuilder(problems, deepest);
    }

    public static Item read(String text, Problems problems, int deepest) {
        JsonTree reader = new JsonTree(problems, deepest);
        try (JsonParser parser = JSON.createParser(text)) {
            return reader.read(parser);
        } catch (JsonProcessingException e) {
            throw problems.refusal(reader.placeOf(e.getLocation()), explanationOf(e));
        } catch (IOException e) {
            throw new UncheckedIOException("Reading a text from memory", e);
        }
    }

    private Item read(JsonParser parser) throws IOException {
        while (parser.nextToken() != null) {
            if (tree.root().isPresent()) {
                throw problems.refusal(
                        placeOf(parser.currentTokenLocation()), "The document has already ended: remove what follows");
            }
            accept(parser, parser.currentToken());
        }
        return tree.root().orElseThrow(() -> problems.refusal(problems.root(1, 1), "The file is empty"));
    }

    private void accept(JsonParser parser, JsonToken token) throws IOException {
        int line = parser.currentTokenLocation().getLineNr();
        int column = parser.currentTokenLocation().getColumnNr();
        switch (token) {
            case START_OBJECT -> tree.startMapping(line, column);
            case START_ARRAY -> tree.startSequence(line, column);
            case END_OBJECT, END_ARRAY -> tree.end();
            case FIELD_NAME -> tree.key(line, column, parser.getText());
            case VALUE_STRING, VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT, VALUE_TRUE, VALUE_FALSE ->
                tree.scalar(line, column, parser.getText());
            case VALUE_NULL -> tree.nothing(line, column);
            case NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
                throw new IllegalStateException("A parser of text meets no " + token);
        }
    }

    private Place placeOf(JsonLocation location) {
        return location == null ? problems.root(1, 1) : problems.root(location.getLineNr(), location.getColumnNr());
    }

    /** Describes a syntax error with the parser's message, but omits the offending text, which may be a secret. */
    private static String explanationOf(JsonProcessingException e) {
        String words = e.getOriginalMessage();
        if (words.startsWith("Unrecognized token")) {
            return "This is not JSON: put texts in double quotes";
        }
        return "This is not JSON: " + words.lines().findFirst().orElse("it cannot be read");
    }
}
