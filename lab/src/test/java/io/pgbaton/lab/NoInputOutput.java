package io.pgbaton.lab;

import static java.util.stream.Collectors.joining;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The condition that a class does no I/O, reads no clock and does not block, neither itself nor
 * through other classes of pgbaton. It follows each call, also into the implementations of
 * pgbaton's interfaces, and accepts only those members of the JDK and of libraries that are known
 * to compute in memory. A function that the caller passes as a JDK interface is not followed.
 */
final class NoInputOutput extends ArchCondition<JavaClass> {

    /** Matches the full names of the members that compute in memory, with the exceptions below. */
    private static final Pattern IN_MEMORY =
            Pattern.compile(
                    """
                    java\\.(lang|math|nio\\.charset|text|util|util\\.(function|regex|stream))\\.[A-Z].*
                    | java\\.time\\..*
                    | java\\.util\\.concurrent\\.(Concurrent|atomic\\.).*
                    | java\\.net\\.(IDN\\.toASCII|InetAddress\\.(getHostAddress|ofLiteral))\\(.*
                    | com\\.cronutils\\..*
                    | \\[.*\\.clone\\(\\)
                    """,
                    Pattern.COMMENTS);

    private static final Pattern EXCEPTIONS =
            Pattern.compile(
                    """
                    java\\.lang\\.(ClassLoader|IO|Module|Process\\w*|Runtime|System|Thread\\w*)[.$].*
                    | java\\.util\\.(Date|Formatter|Properties|ResourceBundle|Scanner|ServiceLoader|Timer)\\..*
                    | java\\.time\\.(Clock|InstantSource)\\.(system|tick).*
                    | .*\\.(getResource\\w*|now|printStackTrace|wait)\\(.*
                    """,
                    Pattern.COMMENTS);

    NoInputOutput() {
        super("do no I/O, also through the code that they call");
    }

    @Override
    public void check(JavaClass start, ConditionEvents events) {
        Map<JavaCodeUnit, JavaCodeUnit> callers = new HashMap<>();
        Deque<JavaCodeUnit> pending = new ArrayDeque<>(start.getCodeUnits());
        while (!pending.isEmpty()) {
            JavaCodeUnit code = pending.remove();
            for (JavaAccess<?> access : code.getAccessesFromSelf()) {
                if (!isOurs(access.getTargetOwner()) && !isInMemory(access)) {
                    events.add(SimpleConditionEvent.violated(start, describe(access, callers)));
                }
                for (JavaCodeUnit next : reachedBy(access)) {
                    if (!next.getOwner().equals(start) && callers.putIfAbsent(next, code) == null) {
                        pending.add(next);
                    }
                }
            }
        }
    }

    private static boolean isOurs(JavaClass type) {
        return type.getName().startsWith("io.pgbaton.");
    }

    private static boolean isInMemory(JavaAccess<?> access) {
        String member = access.getTarget().getFullName();
        return IN_MEMORY.matcher(member).matches() && !EXCEPTIONS.matcher(member).matches();
    }

    /** Returns the code of pgbaton that an access can run, including a class's initializer. */
    private static List<JavaCodeUnit> reachedBy(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        if (!isOurs(owner)) {
            return List.of();
        }
        Stream<? extends JavaCodeUnit> called =
                access instanceof JavaCodeUnitAccess<?> call
                        ? call.getTarget().resolveMember().stream()
                                .flatMap(target -> withOverrides(target, owner))
                        : Stream.empty();
        return Stream.<JavaCodeUnit>concat(owner.getStaticInitializer().stream(), called)
                .filter(code -> isOurs(code.getOwner()))
                .toList();
    }

    /** Compares only names, so that an override with more specific parameter types is included. */
    private static Stream<JavaCodeUnit> withOverrides(JavaCodeUnit target, JavaClass owner) {
        Stream<JavaMethod> overrides =
                owner.getAllSubclasses().stream()
                        .flatMap(subclass -> subclass.getMethods().stream())
                        .filter(method -> method.getName().equals(target.getName()));
        return Stream.concat(Stream.of(target), overrides);
    }

    private static String describe(JavaAccess<?> access, Map<JavaCodeUnit, JavaCodeUnit> callers) {
        return Stream.iterate(callers.get(access.getOrigin()), Objects::nonNull, callers::get)
                .map(caller -> ", called by " + caller.getFullName())
                .collect(joining("", access.getDescription(), ""));
    }
}
