package io.aplomb.host.process;

import java.lang.reflect.Proxy;

/**
 * Wrapper for {@code sun.misc.Signal} (module jdk.unsupported), the JDK's only signal API. It uses
 * reflection, because direct use causes compiler warnings that cannot be suppressed.
 */
final class JavaSignal {
    private static final String HANDLER = "sun.misc.SignalHandler";

    private JavaSignal() {}

    /**
     * Runs {@code action} on a new thread each time the signal arrives.
     *
     * @param name the name without SIG, such as {@code "TERM"}
     * @return the action that restores the former handler
     */
    static Runnable handle(String name, Runnable action) {
        try {
            Class<?> handler = Class.forName(HANDLER);
            Object listener =
                    Proxy.newProxyInstance(
                            JavaSignal.class.getClassLoader(),
                            new Class<?>[] {handler},
                            (proxy, method, arguments) -> {
                                if (method.getName().equals("handle")) {
                                    action.run();
                                    return null;
                                }
                                return method.invoke(action, arguments);
                            });
            Object former = set(name, listener);
            return () -> restore(name, former);
        } catch (ReflectiveOperationException missing) {
            throw unsupported(name, missing);
        }
    }

    private static void restore(String name, Object listener) {
        try {
            set(name, listener);
        } catch (ReflectiveOperationException missing) {
            throw unsupported(name, missing);
        }
    }

    /**
     * Removes the JVM's handler and restores the default action. An ignored signal stays ignored.
     */
    static void restoreDefault(String name) {
        try {
            set(name, Class.forName(HANDLER).getField("SIG_DFL").get(null));
        } catch (ReflectiveOperationException missing) {
            throw unsupported(name, missing);
        }
    }

    /** Returns the former handler. */
    private static Object set(String name, Object listener) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Object number = signal.getConstructor(String.class).newInstance(name);
        return signal.getMethod("handle", signal, Class.forName(HANDLER))
                .invoke(null, number, listener);
    }

    private static IllegalStateException unsupported(String name, Exception cause) {
        return new IllegalStateException("this JVM does not allow a handler for SIG" + name, cause);
    }
}
