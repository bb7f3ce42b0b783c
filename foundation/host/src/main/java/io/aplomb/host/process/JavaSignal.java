package io.aplomb.host.process;

import java.lang.reflect.Proxy;

/**
 * {@code sun.misc.Signal}, the JDK's only way to a signal handler (module jdk.unsupported), reached
 * by reflection: named directly, the compiler warns at every line and cannot be asked not to.
 */
final class JavaSignal {
    private static final String HANDLER = "sun.misc.SignalHandler";

    private JavaSignal() {}

    /**
     * Runs {@code action} on a thread of its own each time the signal arrives.
     *
     * @param name without SIG, {@code "TERM"}
     */
    static void handle(String name, Runnable action) {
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
            set(name, listener);
        } catch (ReflectiveOperationException missing) {
            throw unsupported(name, missing);
        }
    }

    /** Takes the Java machine's handler away. A signal that is ignored stays so. */
    static void leaveToKernel(String name) {
        try {
            set(name, Class.forName(HANDLER).getField("SIG_DFL").get(null));
        } catch (ReflectiveOperationException missing) {
            throw unsupported(name, missing);
        }
    }

    private static void set(String name, Object listener) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Object number = signal.getConstructor(String.class).newInstance(name);
        var _ =
                signal.getMethod("handle", signal, Class.forName(HANDLER))
                        .invoke(null, number, listener);
    }

    private static IllegalStateException unsupported(String name, Exception cause) {
        return new IllegalStateException(
                "this Java machine lets no program handle SIG" + name, cause);
    }
}
