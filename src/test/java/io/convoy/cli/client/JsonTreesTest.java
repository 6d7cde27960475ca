package io.convoy.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTreesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{\"a\": [1, 12345678901, 123456789012345678901, 0.5, true, null, {\"b\": \"\\u00e9\"}], \"c\": {}}"
            })
    void aTreeEqualsTheOneThatJacksonBuilds(String json) throws IOException {
        assertThat(JsonTrees.parse(json)).isEqualTo(new ObjectMapper().readTree(json));
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html>", "{\"a\": [1,", "{\"a\"", "]"})
    void anythingElseIsRefused(String text) {
        assertThatThrownBy(() -> JsonTrees.parse(text)).isInstanceOf(IOException.class);
    }
}
