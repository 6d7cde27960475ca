package io.convoy.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.CompiledClasses;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Describes the console's pages and forms in the style of OpenAPI operations, because the API's description omits them.
 */
final class ConsoleOperations {

    static final String FORM = "application/x-www-form-urlencoded";

    private ConsoleOperations() {}

    static List<HostileCalls.Target> all() {
        return CompiledClasses.listAnnotated("io.convoy.ui", Path.class).stream()
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(GET.class) || method.isAnnotationPresent(POST.class))
                .map(ConsoleOperations::target)
                .sorted(Comparator.comparing(HostileCalls.Target::toString))
                .toList();
    }

    private static HostileCalls.Target target(Method method) {
        ObjectNode operation = JsonNodeFactory.instance.objectNode();
        for (Parameter parameter : method.getParameters()) {
            describe(parameter, operation);
            if (parameter.isAnnotationPresent(BeanParam.class)) {
                Arrays.stream(parameter.getType().getDeclaredFields()).forEach(field -> describe(field, operation));
            }
        }
        String path = (path(method.getDeclaringClass()) + path(method)).replaceAll(": [^/]*}", "}");
        return new HostileCalls.Target(method.isAnnotationPresent(GET.class) ? "GET" : "POST", path, operation);
    }

    private static String path(AnnotatedElement element) {
        return element.isAnnotationPresent(Path.class)
                ? element.getAnnotation(Path.class).value()
                : "";
    }

    private static void describe(AnnotatedElement element, ObjectNode operation) {
        BiConsumer<String, String> add = (place, name) ->
                operation.withArray("parameters").addObject().put("in", place).put("name", name);
        Stream.ofNullable(element.getAnnotation(PathParam.class)).forEach(one -> add.accept("path", one.value()));
        Stream.ofNullable(element.getAnnotation(QueryParam.class)).forEach(one -> add.accept("query", one.value()));
        Stream.ofNullable(element.getAnnotation(FormParam.class)).forEach(one -> add.accept("form", one.value()));
    }
}
