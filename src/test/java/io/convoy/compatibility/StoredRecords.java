package io.convoy.compatibility;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;

/** Finds the records that are stored as notes or in JSON columns. A note is identified by its key, any other record by its shape. */
final class StoredRecords {
    private StoredRecords() {}

    /** Returns one line for each shape, with every property of the record and of the records in it. */
    static SortedSet<String> listShapes(InterfaceDescription build) {
        SortedSet<String> shapes = new TreeSet<>();
        for (java.lang.reflect.Type type : findTypes(build).toList()) {
            SortedSet<String> facts = new TreeSet<>();
            build.addMemoryType(facts, "", type);
            facts.removeIf(fact -> fact.endsWith(":object"));
            if (!facts.isEmpty()) {
                shapes.add(String.join(";", facts).replace(" > ", "/"));
            }
        }
        return shapes;
    }

    /** Returns one line for each property of the note under each declared key. */
    static SortedSet<String> listNotes(InterfaceDescription build) throws IllegalAccessException {
        SortedSet<String> facts = new TreeSet<>();
        for (Class<?> owner : build.findClassesMentioning(Type.getInternalName(NoteKey.class))) {
            for (Field field : owner.getDeclaredFields()) {
                if (field.getType() == NoteKey.class && Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    NoteKey<?> key = (NoteKey<?>) field.get(null);
                    build.addMemoryType(facts, "note " + key.text(), key.type());
                }
            }
        }
        return facts;
    }

    private static Stream<java.lang.reflect.Type> findTypes(InterfaceDescription build) {
        Stream<Class<?>> readers = Stream.of(ItemContext.class, ObjectMapper.class)
                .flatMap(reader -> build.findClassesMentioning(Type.getInternalName(reader)).stream());
        Stream<java.lang.reflect.Type> references =
                build.findClassesMentioning(Type.getInternalName(TypeReference.class)).stream()
                        .filter(type -> type.getSuperclass() == TypeReference.class)
                        .map(type -> ((ParameterizedType) type.getGenericSuperclass()).getActualTypeArguments()[0]);
        Stream<Class<?>> records = Stream.concat(
                readers.flatMap(StoredRecords::findRecordLiterals), build.findMemoryTypesByStep().values().stream());
        return Stream.concat(records, references)
                .filter(type -> type.getTypeName().matches(".*io\\.convoy\\.(?!cli\\.(?!sandbox)|lab|web).*"));
    }

    private static Stream<Class<?>> findRecordLiterals(Class<?> owner) {
        ClassNode code = new ClassNode();
        try {
            new ClassReader(owner.getName()).accept(code, ClassReader.SKIP_DEBUG);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<Class<?>> literals = new ArrayList<>();
        code.methods.forEach(method -> method.instructions.forEach(instruction -> {
            if (instruction instanceof LdcInsnNode constant && constant.cst instanceof Type type) {
                boolean isArray = type.getSort() == Type.ARRAY;
                Type element = isArray ? type.getElementType() : type;
                if (element.getSort() == Type.OBJECT) {
                    Class<?> literal = InterfaceDescription.load(element.getClassName());
                    if (literal.isRecord()
                            && !Step.class.isAssignableFrom(literal)
                            && !StepTrait.class.isAssignableFrom(literal)) {
                        literals.add(isArray ? literal.arrayType() : literal);
                    }
                }
            }
        }));
        return literals.stream();
    }
}
