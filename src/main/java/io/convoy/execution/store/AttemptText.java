package io.convoy.execution.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.Setbacks;
import jakarta.inject.Singleton;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the parts of an attempt that are stored in JSON columns. */
@Singleton
class AttemptText {

    private final ObjectMapper json;

    AttemptText(ObjectMapper json) {
        this.json = json;
    }

    String notes(List<String> notes) {
        return write(notes);
    }

    List<String> notes(String text) {
        return read(text, new TypeReference<>() {});
    }

    String progress(Progress progress) {
        return write(progress);
    }

    Progress progress(String text) {
        return read(text, new TypeReference<>() {});
    }

    @Nullable
    String setbacks(Setbacks setbacks) {
        return setbacks.equals(Setbacks.NONE) ? null : write(setbacks);
    }

    Setbacks setbacks(@Nullable String text) {
        return text == null ? Setbacks.NONE : read(text, new TypeReference<>() {});
    }

    private String write(Object value) {
        try {
            return json.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Strings and numbers can always be written as JSON", e);
        }
    }

    private <T> T read(String text, TypeReference<T> type) {
        try {
            return json.readValue(text, type);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("The database holds an attempt that is not in Convoy's form", e);
        }
    }
}
