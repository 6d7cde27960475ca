package io.convoy.cli.client;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * Deserialises the server's responses into the API's records.
 *
 * <p>The server may be older or newer than this client: unknown fields are ignored, and a missing list or map is empty.
 * Output for scripts is written from the raw response, so that it keeps the fields that this client does not know.
 */
public final class ApiResponses {

    /** Holds the mapper, which is slow to create, so that it is created only on first use. */
    private static final class Mapper {
        private static final JsonSetter.Value EMPTY_IF_MISSING = JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);
        static final ObjectMapper JSON = JsonMapper.builder()
                .addModules(new Jdk8Module(), new JavaTimeModule())
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                .withConfigOverride(List.class, lists -> lists.setSetterInfo(EMPTY_IF_MISSING))
                .withConfigOverride(Map.class, maps -> maps.setSetterInfo(EMPTY_IF_MISSING))
                .addHandler(new RawValueReader())
                .build();
    }

    private ApiResponses() {}

    public static <T> T read(JsonNode response, Class<T> type) {
        try {
            return Mapper.JSON.treeToValue(response, type);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(
                    "The server's answer is not a valid " + type.getSimpleName() + ": " + e.getOriginalMessage()
                            + ". Use a client of the server's version",
                    e);
        }
    }

    public static <T> List<T> readAll(JsonNode items, Class<T> type) {
        return items.valueStream().map(item -> read(item, type)).toList();
    }

    /** Reads a document that the API embeds with {@code @JsonRawValue}, such as a plan, back into its text. */
    private static final class RawValueReader extends DeserializationProblemHandler {

        @Override
        public Object handleUnexpectedToken(
                DeserializationContext context, JavaType type, JsonToken token, JsonParser parser, String message)
                throws IOException {
            return type.hasRawClass(String.class) ? context.readTree(parser).toString() : NOT_HANDLED;
        }
    }
}
