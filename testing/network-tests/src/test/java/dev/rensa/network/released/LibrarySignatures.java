package dev.rensa.network.released;

import static java.util.stream.Collectors.joining;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.annotation.Annotation;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What an application can rely on in the library and its extension, as one fact per line. A compatible change only adds
 * lines, and a breaking one removes or changes a line.
 */
final class LibrarySignatures {

    private LibrarySignatures() {}

    /** The sorted lines of the library and the extension on the class path. */
    static List<String> ofTheLibrary() {
        return new ClassFileImporter()
                .importPackages("dev.rensa.client", "dev.rensa.junit").stream()
                        .map(JavaClass::reflect)
                        .filter(LibrarySignatures::isVisible)
                        .flatMap(type -> of(type).stream().map(fact -> type.getName() + ": " + fact))
                        .sorted()
                        .toList();
    }

    /** The facts of one type, with those that it inherits from other types of the library. */
    static List<String> of(Class<?> type) {
        List<String> facts = new ArrayList<>();
        facts.add(kind(type) + variables(type.getTypeParameters()));
        addSupertypes(type, facts);
        if (isExtensible(type)) {
            // A new abstract method breaks every implementation, so all of them share one line.
            facts.add("can be implemented with " + abstractMethods(type));
        }
        if (type.isAnnotation()) {
            addUse(type, facts);
        }
        if (type.isRecord()) {
            facts.add("has components " + list(type.getRecordComponents(), RecordComponent::getName));
        }
        members(type.getFields(), type.getDeclaredFields())
                .forEach(field -> facts.add(modifiers(field) + field.getName() + " "
                        + field.getGenericType().getTypeName()));
        members(type.getConstructors(), type.getDeclaredConstructors())
                .forEach(constructor -> facts.add(signature(constructor, "new")));
        members(type.getMethods(), type.getDeclaredMethods())
                .filter(method -> !isOfObject(method))
                .forEach(method -> {
                    facts.add(signature(method, method.getName()) + " "
                            + method.getGenericReturnType().getTypeName());
                    if (isExtensible(type) && !Modifier.isFinal(method.getModifiers())) {
                        facts.add("can override " + signature(method, method.getName()));
                    }
                });
        return facts.stream().distinct().toList();
    }

    private static void addSupertypes(Class<?> type, List<String> facts) {
        List<Class<?>> raw = Stream.concat(
                        Stream.<Class<?>>ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .toList();
        List<Type> generic = Stream.concat(
                        Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .toList();
        for (int index = 0; index < raw.size(); index++) {
            Class<?> parent = raw.get(index);
            if (isVisible(parent) && parent != Object.class) {
                facts.add("is a " + generic.get(index).getTypeName());
            }
            // The ancestors of the JDK's types differ between its releases.
            if (isOurs(parent)) {
                addSupertypes(parent, facts);
            }
        }
    }

    private static void addUse(Class<?> annotation, List<String> facts) {
        Target target = annotation.getAnnotation(Target.class);
        Stream<ElementType> places = target == null
                ? Stream.of(ElementType.values()).filter(place -> place != ElementType.TYPE_USE)
                : Stream.of(target.value());
        places.forEach(place -> facts.add("can annotate " + place));
        Retention retention = annotation.getAnnotation(Retention.class);
        facts.add("has retention " + (retention == null ? RetentionPolicy.CLASS : retention.value()));
        facts.add(annotation.isAnnotationPresent(Inherited.class) ? "is inherited" : "is not inherited");
        for (Method element : annotation.getDeclaredMethods()) {
            if (element.getDefaultValue() != null) {
                // The value may be an array of any type.
                String wrapped = Arrays.deepToString(new Object[] {element.getDefaultValue()});
                facts.add(element.getName() + "() defaults to " + wrapped.substring(1, wrapped.length() - 1));
            }
        }
    }

    private static String kind(Class<?> type) {
        if (type.isInterface()) {
            return type.isAnnotation() ? "annotation" : "interface";
        }
        if (type.isEnum()) {
            return "enum";
        }
        return Modifier.isAbstract(type.getModifiers()) ? "abstract class" : "class";
    }

    private static boolean isExtensible(Class<?> type) {
        return !Modifier.isFinal(type.getModifiers())
                && !type.isSealed()
                && (type.isInterface()
                        || Stream.of(type.getDeclaredConstructors()).anyMatch(one -> isVisible(one.getModifiers())));
    }

    /** Includes those that the type inherits from the JDK. */
    private static List<String> abstractMethods(Class<?> type) {
        // getMethods() lacks the protected ones. The nearest declaration of a method counts.
        Stream<Method> declared = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(owner -> Stream.of(owner.getDeclaredMethods()));
        Map<String, Method> nearest = new HashMap<>();
        Stream.concat(declared, Stream.of(type.getMethods()))
                .forEach(method -> nearest.putIfAbsent(
                        method.getName() + list(method.getParameterTypes(), Class::getName), method));
        return nearest.values().stream()
                .filter(method -> Modifier.isAbstract(method.getModifiers()) && method.getDefaultValue() == null)
                .filter(method -> method.getDeclaringClass() != Annotation.class && !isOfObject(method))
                .map(method -> signature(method, method.getName()))
                .sorted()
                .toList();
    }

    private static <T extends Member> Stream<T> members(T[] inherited, T[] declared) {
        return Stream.concat(Stream.of(inherited), Stream.of(declared))
                .filter(member -> isVisible(member.getModifiers()) && isOurs(member.getDeclaringClass()))
                .distinct();
    }

    private static String signature(Executable member, String name) {
        List<String> checked = Stream.of(member.getExceptionTypes())
                .filter(thrown -> !RuntimeException.class.isAssignableFrom(thrown))
                .map(Class::getName)
                .sorted()
                .toList();
        return modifiers(member)
                + name
                + variables(member.getTypeParameters())
                + list(member.getGenericParameterTypes(), Type::getTypeName)
                + (member.isVarArgs() ? " varargs" : "")
                + (checked.isEmpty() ? "" : " throws " + checked);
    }

    private static String modifiers(Member member) {
        int kept = member.getModifiers() & (Modifier.PROTECTED | Modifier.STATIC);
        return kept == 0 ? "" : Modifier.toString(kept) + " ";
    }

    private static String variables(TypeVariable<?>[] variables) {
        return Stream.of(variables)
                .map(variable -> "<" + variable.getName() + list(variable.getBounds(), Type::getTypeName) + ">")
                .collect(joining());
    }

    private static <T> String list(T[] items, Function<T, String> name) {
        return Stream.of(items).map(name).collect(joining(", ", "(", ")"));
    }

    /** Every type has these, also without a declaration. */
    private static boolean isOfObject(Method method) {
        return Stream.of(Object.class.getMethods())
                .anyMatch(inherited -> inherited.getName().equals(method.getName())
                        && Objects.deepEquals(inherited.getParameterTypes(), method.getParameterTypes()));
    }

    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("dev.rensa.");
    }

    private static boolean isVisible(Class<?> type) {
        return isVisible(type.getModifiers())
                && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
    }

    private static boolean isVisible(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
