package io.convoy.simulation;

import com.google.common.base.Suppliers;
import io.convoy.CompiledClasses;
import io.convoy.Stubs;
import io.quarkus.runtime.configuration.DurationConverter;
import io.quarkus.runtime.configuration.MemorySize;
import io.quarkus.runtime.configuration.MemorySizeConverter;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Wires production beans as the server does, on demand and with default settings, but without Quarkus and a database.
 * A new handler, guard or proof therefore takes part in the simulations without being listed.
 */
public final class Beans {

    private static final Map<String, List<Class<?>>> TYPES_BY_PACKAGE = new HashMap<>();

    private static final Map<Class<?>, List<Method>> PRODUCERS_BY_TYPE = new HashMap<>();
    private static final Map<List<Object>, Object> MAPPINGS = new HashMap<>();

    private static final SmallRyeConfig DEFAULTS = configure().build();

    private final List<Class<?>> types;
    private final List<Method> producers;

    /** The instances, by type or by producer method, and the lists of them. */
    private final Map<Object, Object> instances = new HashMap<>();

    /** What the test has supplied. It survives a restart. */
    private final Map<Class<?>, Supplier<?>> supplied = new HashMap<>();

    private final Set<Object> tables = new LinkedHashSet<>();
    private final Map<String, String> settings = new HashMap<>();
    private final Map<Class<?>, Object> standIns = new HashMap<>();
    private final Set<Class<?>> underConstruction = new LinkedHashSet<>();

    /** Creates a container that looks for the implementations of interfaces in these packages. */
    Beans(String... packages) {
        types = Stream.of(packages)
                .flatMap(name -> TYPES_BY_PACKAGE.computeIfAbsent(name, Beans::scanPackage).stream())
                .toList();
        producers = types.stream()
                .flatMap(type -> PRODUCERS_BY_TYPE.computeIfAbsent(type, Beans::scanProducers).stream())
                .toList();
    }

    private static List<Method> scanProducers(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(Produces.class))
                .sorted(Comparator.comparing(Method::getName))
                .toList();
    }

    public static List<Class<?>> scanPackage(String name) {
        return Stream.of(Singleton.class, ApplicationScoped.class)
                .flatMap(scope -> CompiledClasses.listAnnotated(name, scope).stream())
                .sorted(Comparator.<Class<?>, Boolean>comparing(type -> !type.isAnnotationPresent(Alternative.class))
                        .thenComparing(Class::getName))
                .toList();
    }

    public void configure(String setting, String value) {
        settings.put(setting, value);
    }

    public <T> void put(Class<T> type, T instance) {
        putPerProcess(type, () -> instance);
    }

    /** Supplies a bean that has state in memory, and so must be created again after a restart. */
    public <T> void putPerProcess(Class<T> type, Supplier<T> factory) {
        instances.remove(type);
        supplied.put(type, factory);
    }

    /** Supplies a store whose fields belong to Convoy's database, and so to its backups. */
    public <T> void putStore(Class<T> type, T store) {
        put(type, store);
        tables.add(store);
    }

    /** Forgets everything that Convoy has only in memory. */
    public void restart() {
        instances.clear();
    }

    Backup backUp() {
        return new Backup(tables);
    }

    /** Replaces those methods of a bean that the stand-in declares with the same name and number of parameters. */
    public void standIn(Class<?> type, Object standIn) {
        standIns.put(type, standIn);
        tables.add(standIn);
    }

    public void removeStandIn(Class<?> type) {
        standIns.remove(type);
    }

    /** Uses another container's bean in place of this one's. */
    public <T> void share(Class<T> type, Beans owner) {
        put(type, owner.get(type));
    }

    /** Finds a bean's class by its simple name, because many are package-private. */
    public Class<?> findType(String simpleName) {
        return types.stream()
                .filter(type -> type.getSimpleName().equals(simpleName))
                .findFirst()
                .orElseThrow(() -> new AssertionError("There is no bean " + simpleName));
    }

    public <T> T get(Class<T> type) {
        return type.cast(getOrCreate(type, () -> create(type)));
    }

    public <T> List<T> list(Class<T> type) {
        List<?> all = (List<?>) getOrCreate(List.of(type), () -> Stream.<Object>concat(
                        listTypes(type).map(this::get), listProducers(type).map(this::produce))
                .toList());
        return all.stream().map(type::cast).toList();
    }

    public Stream<Class<?>> listTypes(Class<?> supertype) {
        return types.stream()
                .filter(supertype::isAssignableFrom)
                .sorted(Comparator.comparingInt(type -> -readPriority(type)));
    }

    private static int readPriority(Class<?> type) {
        return type.isAnnotationPresent(Priority.class)
                ? type.getAnnotation(Priority.class).value()
                : 0;
    }

    private Stream<Method> listProducers(Class<?> type) {
        return producers.stream().filter(method -> type.isAssignableFrom(method.getReturnType()));
    }

    private Object getOrCreate(Object key, Callable<Object> factory) {
        Object instance = instances.get(key);
        if (instance == null) {
            try {
                instance = factory.call();
            } catch (Exception e) {
                throw new AssertionError("Cannot create " + key + " for " + underConstruction, e);
            }
            instances.put(key, instance);
        }
        return instance;
    }

    private Object produce(Method method) {
        method.setAccessible(true);
        return getOrCreate(method, () -> method.invoke(get(method.getDeclaringClass()), resolveAll(method)));
    }

    private Object create(Class<?> type) throws ReflectiveOperationException {
        Supplier<?> factory = supplied.get(type);
        if (factory != null) {
            return factory.get();
        }
        if (type.isAnnotationPresent(ConfigMapping.class)) {
            return MAPPINGS.computeIfAbsent(List.of(type, Map.copyOf(settings)), key -> configure()
                    .withSources(new PropertiesConfigSource(settings, "simulation", 100))
                    .withValidateUnknown(false)
                    .withMapping(type)
                    .build()
                    .getConfigMapping(type));
        }
        Optional<Method> producer = listProducers(type).findFirst();
        if (producer.isPresent()) {
            return produce(producer.get());
        }
        return type.isInterface() ? createLazily(type, () -> findImplementation(type)) : construct(type);
    }

    private Object findImplementation(Class<?> type) {
        return get(listTypes(type)
                .findFirst()
                .orElseThrow(() -> new AssertionError("The simulation needs a stand-in for the caller of " + type)));
    }

    /** Like the server's client proxies, this breaks cycles. It also spares the beans that a run never calls. */
    private static Object createLazily(Class<?> type, Supplier<Object> factory) {
        Supplier<Object> target = Suppliers.memoize(factory::get);
        return Proxy.newProxyInstance(
                Beans.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    try {
                        method.setAccessible(true);
                        return method.invoke(target.get(), arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }

    private Object construct(Class<?> type) throws ReflectiveOperationException {
        if (!underConstruction.add(type)) {
            throw new AssertionError("These beans form a cycle: " + underConstruction);
        }
        Constructor<?> injected = Stream.of(type.getDeclaredConstructors())
                .max(Comparator.comparing(candidate -> candidate.isAnnotationPresent(Inject.class)))
                .orElseThrow();
        Object standIn = standIns.get(type);
        Constructor<?> constructor = standIn == null
                ? injected
                : StandIns.subclass(type, standIn.getClass()).getDeclaredConstructor(injected.getParameterTypes());
        constructor.setAccessible(true);
        Object bean = constructor.newInstance(resolveAll(injected));
        if (standIn != null) {
            InvocationHandler handler = (proxy, method, arguments) ->
                    StandIns.call(standIn, method.getName(), arguments == null ? new Object[0] : arguments);
            bean.getClass().getField(StandIns.HANDLER_FIELD).set(bean, handler);
        }
        underConstruction.remove(type);
        return bean;
    }

    private Object[] resolveAll(Executable executable) {
        return Stream.of(executable.getParameters())
                .map(parameter -> parameter.isAnnotationPresent(ConfigProperty.class)
                        ? readDefault(parameter)
                        : resolve(parameter.getParameterizedType()))
                .toArray();
    }

    private static Object readDefault(Parameter setting) {
        return setting.getType() == Optional.class
                ? Optional.empty()
                : DEFAULTS.requireConverter(setting.getType())
                        .convert(setting.getAnnotation(ConfigProperty.class).defaultValue());
    }

    private static SmallRyeConfigBuilder configure() {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withConverter(Duration.class, 1_000, new DurationConverter())
                .withConverter(MemorySize.class, 1_000, new MemorySizeConverter());
    }

    private Object resolve(Type type) {
        Class<?> raw = erase(type);
        if (raw != List.class && raw != Instance.class) {
            return get(raw);
        }
        Class<?> element = erase(((ParameterizedType) type).getActualTypeArguments()[0]);
        List<?> all = (List<?>) createLazily(List.class, () -> list(element));
        return raw == List.class
                ? all
                : Stubs.create(Instance.class, (method, arguments) -> switch (method) {
                    case "get" -> get(element);
                    case "forEach" ->
                        Iterable.class.getMethod(method, Consumer.class).invoke(all, arguments);
                    default -> List.class.getMethod(method).invoke(all);
                });
    }

    private static Class<?> erase(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }
}
