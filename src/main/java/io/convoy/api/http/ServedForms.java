package io.convoy.api.http;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An index of the HTTP methods and media types that each path supports. It supplies the details of 405, 406 and 415
 * responses.
 */
@ApplicationScoped
class ServedForms {

    /** One resource method, with its path pattern, HTTP method and media types. */
    private record Served(Pattern path, String method, List<String> answers, List<String> reads) {

        static Served of(Class<?> resource, Method method, String httpMethod) {
            String path = resource.getAnnotation(Path.class).value()
                    + Optional.ofNullable(method.getAnnotation(Path.class))
                            .map(Path::value)
                            .orElse("");
            return new Served(
                    pattern(path),
                    httpMethod,
                    Optional.ofNullable(method.getAnnotation(Produces.class))
                            .map(produces -> List.of(produces.value()))
                            .orElse(List.of(MediaType.APPLICATION_JSON)),
                    Optional.ofNullable(method.getAnnotation(Consumes.class))
                            .map(consumes -> List.of(consumes.value()))
                            .orElse(List.of(MediaType.APPLICATION_JSON)));
        }

        /**
         * Converts a path template to a regular expression. A parameter in braces may have its own pattern, which may
         * contain braces too.
         */
        private static Pattern pattern(String path) {
            return Pattern.compile(path.replaceAll("\\{\\w+\\}", "[^/]+")
                            .replaceAll("\\{\\w+: ?((?:[^{}]|\\{[^{}]*\\})+)\\}", "(?:$1)")
                    + "/?");
        }
    }

    private final List<Served> all;

    ServedForms(BeanManager beans) {
        all = beans.getBeans(Object.class, Any.Literal.INSTANCE).stream()
                .map(bean -> bean.getBeanClass())
                .filter(type -> type.isAnnotationPresent(Path.class))
                .distinct()
                .flatMap(ServedForms::of)
                .toList();
    }

    private static Stream<Served> of(Class<?> resource) {
        return Arrays.stream(resource.getDeclaredMethods()).flatMap(method -> Arrays.stream(method.getAnnotations())
                .map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
                .filter(http -> http != null)
                .map(http -> Served.of(resource, method, http.value())));
    }

    /** Returns the HTTP methods of a path in the format of the {@code Allow} header. */
    String methods(String path) {
        return at(path).flatMap(
                        served -> served.method().equals("GET") ? Stream.of("GET", "HEAD") : Stream.of(served.method()))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    String answered(String path, String method) {
        return forms(at(path, method).flatMap(served -> served.answers().stream()));
    }

    String read(String path, String method) {
        return forms(at(path, method).flatMap(served -> served.reads().stream()));
    }

    private static String forms(Stream<String> types) {
        return types.map(type -> type.replaceFirst(";.*", ""))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private Stream<Served> at(String path) {
        return all.stream().filter(served -> served.path().matcher(path).matches());
    }

    private Stream<Served> at(String path, String method) {
        return at(path).filter(served -> served.method().equals(method));
    }
}
