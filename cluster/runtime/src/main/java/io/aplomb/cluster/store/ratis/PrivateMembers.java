package io.aplomb.cluster.store.ratis;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * Reflective access to members that Ratis does not export. A missing member is a {@link
 * LinkageError}, as it would be for compiled code.
 */
final class PrivateMembers {
    private PrivateMembers() {}

    static Method method(String type, String name, Class<?>... parameters) {
        try {
            Method method = Class.forName(type).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError("this version of Ratis lacks " + type + "." + name, missing);
        }
    }

    static Field field(String type, String name) {
        try {
            Field field = Class.forName(type).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError("this version of Ratis lacks " + type + "." + name, missing);
        }
    }

    /**
     * Calls a method.
     *
     * @throws IllegalStateException if the method throws
     */
    static @Nullable Object call(
            Method method, @Nullable Object target, @Nullable Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException failed) {
            throw new IllegalStateException(method.getName() + " failed", failed.getCause());
        } catch (IllegalAccessException denied) {
            throw new LinkageError(method.toString(), denied);
        }
    }

    static void writeStatic(String type, String name, Object value) {
        write(field(type, name), null, value);
    }

    static void write(Field field, @Nullable Object target, Object value) {
        try {
            field.set(target, value);
        } catch (IllegalAccessException denied) {
            throw new LinkageError(field.toString(), denied);
        }
    }

    static Object read(Field field, Object target) {
        try {
            return field.get(target);
        } catch (IllegalAccessException denied) {
            throw new LinkageError(field.toString(), denied);
        }
    }
}
