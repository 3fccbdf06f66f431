package dev.rensa.node.quorum;

import dev.rensa.node.quorum.SearchResult.Property;
import dev.rensa.protocol.crypto.Schnorr;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Runs {@link VotingSearch} on a second copy of the product's classes, in which every signature is valid. The search
 * delivers only what was signed, and real signatures would take most of its time. The product has no switch for this.
 */
final class SearchLoader extends MutantLoader {

    /** The directory may have weakened classes. */
    SearchLoader(Path mutated) {
        super(
                mutated,
                name -> name.startsWith("dev.rensa.")
                        && !isPartOf(SearchScene.class, name)
                        && !isPartOf(SearchResult.class, name));
    }

    /** The test and the search share the classes that they pass to each other. */
    private static boolean isPartOf(Class<?> shared, String name) {
        return name.equals(shared.getName()) || name.startsWith(shared.getName() + "$");
    }

    /** Searches a scene, and prints its figures. */
    SearchResult search(String name, SearchScene scene, Set<Property> properties) throws ReflectiveOperationException {
        long begin = System.nanoTime();
        SearchResult result = (SearchResult) loadClass(VotingSearch.class.getName())
                .getMethod("run", SearchScene.class, Set.class)
                .invoke(null, scene, properties);
        System.out.printf(
                "%s: %d assignments of roles, %d histories, %d with a return, %d states, %d s%n",
                name,
                scene.roles().size(),
                result.histories(),
                result.returns(),
                result.states(),
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin));
        return result;
    }

    @Override
    protected byte[] change(String name, byte[] bytes) {
        if (!name.equals(Schnorr.class.getName())) {
            return bytes;
        }
        CodeTransform dropAll = (_, _) -> {};
        CodeTransform returnTrue =
                dropAll.andThen(CodeTransform.endHandler(code -> code.iconst_1().ireturn()));
        return ClassFile.of()
                .transformClass(
                        ClassFile.of().parse(bytes),
                        ClassTransform.transformingMethodBodies(
                                method -> method.methodName().equalsString("verify"), returnTrue));
    }
}
