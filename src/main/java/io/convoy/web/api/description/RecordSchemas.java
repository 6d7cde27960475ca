package io.convoy.web.api.description;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.FieldInfo;
import org.jboss.jandex.IndexView;
import org.jspecify.annotations.Nullable;

/**
 * Makes the schemas of records agree with the JSON that Jackson writes. SmallRye's scanner ignores JSpecify's {@link Nullable}, {@link JsonRawValue},
 * and {@link JsonValue} outside enums. It also describes each duration as text, which is true only with {@link JsonFormat}.
 */
final class RecordSchemas {

    /** A cluster's evidence report writes this record's durations as text, and a bundle of reports writes them as numbers. */
    private static final String WITH_BOTH_DURATION_FORMS = "StepEvidence";

    private final IndexView index;
    private final List<ClassInfo> records;

    RecordSchemas(IndexView index) {
        this.index = index;
        this.records =
                index.getKnownClasses().stream().filter(ClassInfo::isRecord).toList();
    }

    void correct(String name, Schema schema) {
        if (schema.getProperties() == null) {
            return;
        }
        records.stream()
                .filter(type -> hasSchemaName(type, name))
                .max(Comparator.comparingInt((ClassInfo type) -> scoreFields(type, schema))
                        .thenComparing(ClassInfo::name))
                .ifPresent(type -> {
                    if (type.hasAnnotation(JsonValue.class)) {
                        schema.type(List.of(SchemaType.STRING)).properties(null);
                    } else {
                        listFields(type).forEach(field -> correctProperty(schema, field));
                    }
                });
    }

    /** The scanner appends type arguments to a name, and a number if the name is taken. */
    private static boolean hasSchemaName(ClassInfo type, String name) {
        String ownName = Optional.ofNullable(
                        type.declaredAnnotation(org.eclipse.microprofile.openapi.annotations.media.Schema.class))
                .map(annotation -> annotation.value("name"))
                .map(AnnotationValue::asString)
                .orElseGet(type::simpleName);
        return name.startsWith(ownName)
                && (!type.typeParameters().isEmpty()
                        || name.substring(ownName.length()).matches("\\d*"));
    }

    /** Tells records of the same name apart, because a schema does not say from which class it comes. */
    private int scoreFields(ClassInfo type, Schema schema) {
        return listFields(type)
                .mapToInt(field -> schema.getProperties().containsKey(toPropertyName(field)) ? 1 : -1)
                .sum();
    }

    private Stream<FieldInfo> listFields(ClassInfo type) {
        return type.recordComponents().stream()
                .map(component -> type.field(component.name()))
                .flatMap(field -> field.hasAnnotation(JsonUnwrapped.class)
                        ? listFields(index.getClassByName(field.type().name()))
                        : Stream.of(field));
    }

    private static String toPropertyName(FieldInfo field) {
        return Optional.ofNullable(field.annotation(JsonProperty.class))
                .map(annotation -> annotation.value())
                .map(AnnotationValue::asString)
                .orElseGet(field::name);
    }

    private static void correctProperty(Schema owner, FieldInfo field) {
        Schema property = owner.getProperties().get(toPropertyName(field));
        if (property == null) {
            return;
        }
        if (isDuration(property) && !field.hasAnnotation(JsonFormat.class)) {
            owner.addProperty(toPropertyName(field), describeSeconds(property, field));
            return;
        }
        if (field.hasAnnotation(JsonRawValue.class)) {
            property.setType(List.of(SchemaType.OBJECT));
        }
        if (!field.hasAnnotation(Nullable.class)) {
            return;
        }
        if (property.getRef() != null) {
            owner.addProperty(
                    toPropertyName(field),
                    OASFactory.createSchema()
                            .addAnyOf(OASFactory.createSchema().ref(property.getRef()))
                            .addAnyOf(OASFactory.createSchema().addType(SchemaType.NULL)));
        } else if (property.getType() != null && !property.getType().contains(SchemaType.NULL)) {
            property.addType(SchemaType.NULL);
        }
    }

    private static boolean isDuration(Schema property) {
        return "#/components/schemas/Duration".equals(property.getRef())
                || (property.getAnyOf() != null && property.getAnyOf().stream().anyMatch(RecordSchemas::isDuration));
    }

    private static Schema describeSeconds(Schema duration, FieldInfo field) {
        Schema seconds = OASFactory.createSchema().addType(SchemaType.NUMBER).description("A duration in seconds");
        if (duration.getAnyOf() != null || field.hasAnnotation(Nullable.class)) {
            seconds.addType(SchemaType.NULL);
        }
        return WITH_BOTH_DURATION_FORMS.equals(field.declaringClass().simpleName())
                ? OASFactory.createSchema().addAnyOf(duration).addAnyOf(seconds)
                : seconds;
    }
}
