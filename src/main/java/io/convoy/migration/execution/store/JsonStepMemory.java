package io.convoy.migration.execution.store;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.convoy.common.base.Json;
import io.convoy.migration.execution.run.StepMemory;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Holds, during one poll, the state that a step's handler keeps between polls (its memory). It converts the stored JSON
 * to the handler's record before the call, and back afterwards.
 */
public final class JsonStepMemory {

    private static final Logger LOG = Logger.getLogger(JsonStepMemory.class);

    /**
     * The mapper for the state that handlers store between polls. It writes only a record's components, and on reading
     * requires all that are not {@code Optional}. Unknown properties are ignored, so stored state stays readable when a
     * handler drops a component or adds an optional one.
     */
    private static final JsonMapper JSON = JsonMapper.builder()
            .addModules(new Jdk8Module(), new JavaTimeModule())
            .visibility(PropertyAccessor.GETTER, Visibility.NONE)
            .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
            .visibility(PropertyAccessor.FIELD, Visibility.ANY)
            .annotationIntrospector(new RequiredUnlessOptional())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .build();

    private static final class RequiredUnlessOptional extends JacksonAnnotationIntrospector {

        private static final long serialVersionUID = 1;

        @Override
        public Boolean hasRequiredMarker(AnnotatedMember component) {
            return !component.getRawType().equals(Optional.class);
        }
    }

    private final Optional<String> initialJson;
    private Optional<StepMemory<?>> handlerMemory = Optional.empty();

    public JsonStepMemory(Optional<String> initialJson) {
        this.initialJson = initialJson;
    }

    /**
     * Returns the state that the previous poll stored, as the handler's record type. If the stored JSON does not fit
     * that type, it is discarded and the result is empty.
     */
    public <M extends Record> Optional<StepMemory<M>> deserialize(Class<M> type) {
        try {
            StepMemory<M> memory =
                    new StepMemory<>(initialJson.isPresent() ? read(initialJson.get(), type) : Optional.empty());
            handlerMemory = Optional.of(memory);
            return Optional.of(memory);
        } catch (JsonProcessingException e) {
            LOG.warnf(
                    "The stored progress of a step is not a valid %s: %s",
                    type.getSimpleName(), e.getOriginalMessage());
            handlerMemory = Optional.of(new StepMemory<M>(Optional.empty()));
            return Optional.empty();
        }
    }

    static <M> Optional<M> read(String text, Class<M> type) throws JsonProcessingException {
        Optional<M> known = ParsedNotes.find(text, type);
        if (known.isPresent()) {
            return known;
        }
        M parsed = JSON.readValue(text, type);
        ParsedNotes.remember(text, parsed);
        return Optional.of(parsed);
    }

    public Optional<String> initialJson() {
        return initialJson;
    }

    public Optional<String> currentJson() {
        return handlerMemory.isPresent() ? handlerMemory.get().get().map(JsonStepMemory::write) : initialJson;
    }

    static String write(Record memory) {
        String text = Json.write(JSON, memory);
        ParsedNotes.remember(text, memory);
        return text;
    }
}
