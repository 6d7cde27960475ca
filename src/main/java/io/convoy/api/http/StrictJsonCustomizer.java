package io.convoy.api.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.quarkus.jackson.ObjectMapperCustomizer;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes Jackson reject duplicate keys everywhere, and unknown keys in request bodies. Otherwise a request to pause
 * migrations with {@code until} misspelled would create a pause that never ends. JSON that Convoy stored itself may
 * have unknown keys, because another release may have written it.
 */
@Singleton
class StrictJsonCustomizer implements ObjectMapperCustomizer {

    @Override
    public void customize(ObjectMapper mapper) {
        mapper.getFactory().configure(StreamReadFeature.STRICT_DUPLICATE_DETECTION.mappedFeature(), true);
        mapper.addHandler(new UnknownKeyRejector());
    }

    private static final class UnknownKeyRejector extends DeserializationProblemHandler {

        /** The package prefix of the records that are read from request bodies. */
        private static final String API_PACKAGE_PREFIX = "io.convoy.api.";

        @Override
        public boolean handleUnknownProperty(
                DeserializationContext context,
                JsonParser parser,
                @Nullable JsonDeserializer<?> deserializer,
                Object beanOrClass,
                String name)
                throws IOException {
            Class<?> type = beanOrClass instanceof Class<?> beanClass ? beanClass : beanOrClass.getClass();
            if (!type.getName().startsWith(API_PACKAGE_PREFIX)) {
                return false;
            }
            throw UnrecognizedPropertyException.from(
                    parser,
                    beanOrClass,
                    name,
                    deserializer == null || deserializer.getKnownPropertyNames() == null
                            ? List.of()
                            : deserializer.getKnownPropertyNames());
        }
    }
}
