package dev.rensa.node.quorum;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Loads some classes a second time, and prefers those in a directory of {@link Mutant}s. All others are shared. */
public class MutantLoader extends ClassLoader {

    private final Path mutated;
    private final Predicate<String> isLoadedAgain;

    public MutantLoader(Path mutated, Predicate<String> isLoadedAgain) {
        this(mutated, isLoadedAgain, MutantLoader.class.getClassLoader());
    }

    public MutantLoader(Path mutated, Predicate<String> isLoadedAgain, ClassLoader parent) {
        super(parent);
        this.mutated = mutated;
        this.isLoadedAgain = isLoadedAgain;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!isLoadedAgain.test(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = change(name, file.readAllBytes());
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** A subclass can change the bytes of a class. */
    protected byte[] change(String name, byte[] bytes) {
        return bytes;
    }

    /** A loader that a reloaded test creates reads its classes here, so it sees the mutants too. */
    @Override
    public InputStream getResourceAsStream(String name) {
        Path file = mutated.resolve(name);
        try {
            return Files.isRegularFile(file)
                    ? Files.newInputStream(file)
                    : getParent().getResourceAsStream(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
