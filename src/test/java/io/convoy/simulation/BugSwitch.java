package io.convoy.simulation;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Begins a method with {@code if (PlantedBug.isActive(method, result)) return result;} for each bug that names it, and passes the result
 * of each named call through {@link WrongResults}.
 */
final class BugSwitch extends MethodVisitor {

    private static final String OUTCOME = "io/convoy/migration/execution/run/Outcome";
    private static final Map<String, Set<String>> RESULTS_BY_METHOD = PlantedBug.listAll().stream()
            .flatMap(bug -> bug.results().entrySet().stream())
            .collect(Collectors.groupingBy(
                    Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toSet())));

    private final String method;
    private final String descriptor;

    /** The calls of a lambda count as those of its method. */
    private final String caller;

    BugSwitch(MethodVisitor next, String owner, String name, String descriptor) {
        super(Opcodes.ASM9, next);
        this.method = nameMethod(owner, name);
        this.caller = name.startsWith("lambda$") ? nameMethod(owner, name.split("\\$", -1)[1]) : method;
        this.descriptor = descriptor;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        for (String result : RESULTS_BY_METHOD.getOrDefault(method, Set.of())) {
            Type type = Type.getReturnType(descriptor);
            Label original = new Label();
            visitLdcInsn(method);
            visitLdcInsn(result);
            visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    Type.getInternalName(PlantedBug.class),
                    "isActive",
                    "(Ljava/lang/String;Ljava/lang/String;)Z",
                    false);
            visitJumpInsn(Opcodes.IFEQ, original);
            push(result, type);
            visitInsn(type.getOpcode(Opcodes.IRETURN));
            visitLabel(original);
            visitFrame(Opcodes.F_SAME, 0, null, 0, null);
            // The original code may begin with a frame, and two frames cannot share an instruction.
            visitInsn(Opcodes.NOP);
        }
    }

    private static String nameMethod(String owner, String name) {
        return owner.substring(owner.lastIndexOf('/') + 1) + "." + name;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String callDescriptor, boolean isInterface) {
        super.visitMethodInsn(opcode, owner, name, callDescriptor, isInterface);
        String call = caller + ">" + nameMethod(owner, name);
        if (RESULTS_BY_METHOD.containsKey(call)) {
            Type result = Type.getReturnType(callDescriptor);
            Type passed = result.getSort() == Type.OBJECT ? Type.getType(Object.class) : result;
            visitLdcInsn(call);
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    Type.getInternalName(WrongResults.class),
                    "change",
                    Type.getMethodDescriptor(passed, passed, Type.getType(String.class)),
                    false);
            if (!passed.equals(result)) {
                visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
            }
        }
    }

    private void push(String result, Type type) {
        switch (result) {
            case "nothing" -> {}
            case "false", "0" -> visitInsn(Opcodes.ICONST_0);
            case "lz4" -> visitLdcInsn(result);
            case "true" -> visitInsn(Opcodes.ICONST_1);
            case "empty" -> {
                boolean isOptional = type.equals(Type.getType(Optional.class));
                visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        type.getInternalName(),
                        isOptional ? "empty" : "of",
                        Type.getMethodDescriptor(type),
                        !isOptional);
            }
            case "done" -> {
                visitInsn(Opcodes.ICONST_0);
                visitTypeInsn(Opcodes.ANEWARRAY, "java/lang/String");
                visitMethodInsn(Opcodes.INVOKESTATIC, OUTCOME, "done", "([Ljava/lang/String;)L" + OUTCOME + ";", true);
            }
            default -> throw new IllegalArgumentException(method + " cannot return " + result);
        }
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        super.visitMaxs(maxStack + 2, maxLocals);
    }
}
