package io.convoy.simulation;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.convoy.Stubs;
import io.quarkus.narayana.jta.TransactionRunnerOptions;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.dynamic.loading.ClassLoadingStrategy;
import net.bytebuddy.implementation.InvocationHandlerAdapter;

/** Replaces what needs Convoy's database. The stores are classes, so their stand-ins are generated subclasses. */
public final class StandIns {

    static final String HANDLER_FIELD = "standIn";

    private static final Map<List<Class<?>>, Class<?>> SUBCLASSES = new HashMap<>();
    private static final Map<Class<?>, Map<String, List<Method>>> METHODS = new HashMap<>();

    private StandIns() {}

    public static UUID randomUUID() {
        Random ids = Timeline.current().ids;
        return new UUID(ids.nextLong(), ids.nextLong());
    }

    public static TransactionRunnerOptions requiringNew() {
        return Stubs.create(TransactionRunnerOptions.class, (method, arguments) -> switch (method) {
            case "call" -> ((Callable<?>) arguments[0]).call();
            case "run" -> Executors.callable((Runnable) arguments[0]).call();
            default -> requiringNew();
        });
    }

    public static TransactionRunnerOptions joiningExisting() {
        return requiringNew();
    }

    /** The order of the JDK's copy differs between processes, so a seed would not repeat its run. */
    public static <T> Set<T> copyOf(Collection<? extends T> items) {
        return ImmutableSet.copyOf(items);
    }

    public static <K, V> Map<K, V> copyOf(Map<? extends K, ? extends V> entries) {
        return ImmutableMap.copyOf(entries);
    }

    /** Returns a database without rows, for the stores that a run only reads. A write fails the test. */
    static DataSource createEmptyDatabase() {
        ResultSet noRows = Stubs.create(ResultSet.class, (method, arguments) -> false);
        Connection connection = Stubs.create(
                Connection.class,
                (opening, sql) -> opening.endsWith("Statement")
                        ? Stubs.create(PreparedStatement.class, (method, arguments) -> {
                            if (method.equals("executeQuery")) {
                                return noRows;
                            }
                            String text = Arrays.toString(sql) + Arrays.toString(arguments);
                            if (method.startsWith("execute") && !text.contains("pg_advisory")) {
                                throw new AssertionError("The simulation needs a stand-in for " + text);
                            }
                            return false;
                        })
                        : null);
        return Stubs.create(DataSource.class, (method, arguments) -> connection);
    }

    /** Generates a subclass that passes the methods that the stand-in declares to the handler in its field. */
    static Class<?> subclass(Class<?> type, Class<?> standIn) {
        return SUBCLASSES.computeIfAbsent(List.of(type, standIn), key -> {
            try {
                return new ByteBuddy()
                        .subclass(type)
                        .defineField(HANDLER_FIELD, InvocationHandler.class, Modifier.PUBLIC)
                        .method((MethodDescription method) -> isReplaced(method, standIn))
                        .intercept(InvocationHandlerAdapter.toField(HANDLER_FIELD))
                        .make()
                        .load(
                                type.getClassLoader(),
                                ClassLoadingStrategy.UsingLookup.of(
                                        MethodHandles.privateLookupIn(type, MethodHandles.lookup())))
                        .getLoaded();
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    /** Panache's default methods have common names, so they are replaced only if the parameters' types match too. */
    private static boolean isReplaced(MethodDescription method, Class<?> standIn) {
        return findMethod(standIn, method.getName(), method.getParameters().size())
                .filter(own -> !method.getDeclaringType().asErasure().isInterface()
                        || new MethodDescription.ForLoadedMethod(own)
                                .getDescriptor()
                                .equals(method.getDescriptor()))
                .isPresent();
    }

    /** Calls a method of any visibility by its name and its number of parameters. */
    public static Object call(Object target, String name, Object... arguments) {
        try {
            return findMethod(target.getClass(), name, arguments.length)
                    .orElseThrow(() -> new AssertionError(target.getClass() + " has no method " + name))
                    .invoke(target, arguments);
        } catch (InvocationTargetException e) {
            Throwables.throwIfUnchecked(e.getTargetException());
            throw new IllegalStateException(e);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Optional<Method> findMethod(Class<?> type, String name, int parameters) {
        for (Method method :
                METHODS.computeIfAbsent(type, StandIns::indexMethods).getOrDefault(name, List.of())) {
            if (method.getParameterCount() == parameters) {
                return Optional.of(method);
            }
        }
        return Optional.empty();
    }

    private static Map<String, List<Method>> indexMethods(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(Method::trySetAccessible)
                .collect(Collectors.groupingBy(Method::getName));
    }
}
