package io.pgbaton.lab.fault;

import io.pgbaton.cluster.store.Change;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/**
 * Instruments {@code FencedKeys.commit} to call {@link BoundaryAgent#committed} before it returns.
 * At that point the transaction is known to be committed, even if its response was lost and the
 * result had to be read back.
 */
final class CommitTransformer implements ClassFileTransformer {

    private static final String KEYS = "io/pgbaton/coordinator/journal/FencedKeys";

    /** The local variable slot of the method's parameter, the array of changes. */
    private static final int CHANGES = 1;

    private static final MethodTypeDesc COMMITTED =
            MethodTypeDesc.of(
                    ClassDesc.ofDescriptor("V"), ClassDesc.of(Change.class.getName()).arrayType());

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] code) {
        if (!KEYS.equals(name) || loader == null) {
            return null;
        }
        ClassFile files =
                ClassFile.of(
                        ClassFile.ClassHierarchyResolverOption.of(
                                ClassHierarchyResolver.ofResourceParsing(loader)));
        ClassModel keys = files.parse(code);
        return files.transformClass(
                keys, ClassTransform.transformingMethodBodies(CommitTransformer::commits, TELLING));
    }

    private static boolean commits(MethodModel method) {
        return method.methodName().equalsString("commit");
    }

    private static final CodeTransform TELLING =
            (builder, element) -> {
                if (element instanceof ReturnInstruction) {
                    builder.aload(CHANGES)
                            .invokestatic(
                                    ClassDesc.of(BoundaryAgent.class.getName()),
                                    "committed",
                                    COMMITTED);
                }
                builder.with(element);
            };
}
