package io.convoy.api.http;

import io.convoy.inventory.file.NearestWord;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Response;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

/**
 * Rejects query parameters that the resource method does not declare. Otherwise a misspelled filter would silently
 * match everything.
 */
class QueryParameters {

    /** The parameters that every list accepts, even a list that always fits on one page. */
    private static final Set<String> OF_LISTS = Set.of("limit", "after");

    private final Map<Method, Set<String>> known = new ConcurrentHashMap<>();

    @ServerRequestFilter
    @Nullable
    Response check(ContainerRequestContext request, ResourceInfo resource) {
        Set<String> given = request.getUriInfo().getQueryParameters().keySet();
        if (given.isEmpty()) {
            return null;
        }
        Set<String> admitted = known.computeIfAbsent(resource.getResourceMethod(), QueryParameters::of);
        return given.stream()
                .filter(name -> !admitted.contains(name))
                .findFirst()
                .map(name -> refusal(name, admitted, request.getUriInfo().getPath()))
                .orElse(null);
    }

    private static Response refusal(String name, Set<String> admitted, String path) {
        String advice = admitted.isEmpty() ? "there is none here" : "known here are " + String.join(", ", admitted);
        Optional<String> near = NearestWord.find(name, admitted);
        String said = near.map(word -> "did you mean '" + word + "'?").orElse(advice);
        return Problems.of(400, "Unknown query parameter '" + name + "': " + said, path);
    }

    private static Set<String> of(Method method) {
        Set<String> names = new TreeSet<>();
        for (Parameter parameter : method.getParameters()) {
            Stream<? extends AnnotatedElement> readers = parameter.isAnnotationPresent(BeanParam.class)
                    ? Arrays.stream(parameter.getType().getDeclaredFields())
                    : Stream.of(parameter);
            readers.map(reader -> reader.getAnnotation(QueryParam.class))
                    .filter(annotation -> annotation != null)
                    .forEach(annotation -> names.add(annotation.value()));
        }
        if (method.getReturnType().equals(Page.class)) {
            names.addAll(OF_LISTS);
        }
        return names;
    }
}
