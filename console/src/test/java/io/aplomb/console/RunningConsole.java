package io.aplomb.console;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.aplomb.console.access.Caller;
import io.aplomb.console.access.Role;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.backend.Platform;
import io.aplomb.console.demo.FakePlatform;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A test console on a free port, with one token per role, named after the role. */
public final class RunningConsole implements Closeable {

    /** The path prefix of the API. */
    public static final String API = "/api/v1";

    private final Console console;
    private final TokenStore tokens;
    private final Map<Role, String> texts = new EnumMap<>(Role.class);
    private final HttpClient client = HttpClient.newHttpClient();

    private RunningConsole(Path directory, Platform platform) throws IOException {
        this.tokens = new TokenStore(directory);
        for (Role role : Role.values()) {
            texts.put(role, tokens.add(role.label(), role).orElseThrow());
        }
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        ConsoleSettings settings =
                new ConsoleSettings(address, Optional.empty(), directory, List.of());
        this.console = Console.start(settings, platform);
    }

    /** Starts a console on a fake platform. */
    public static RunningConsole start(Path directory) throws IOException {
        return start(directory, new FakePlatform(System::currentTimeMillis));
    }

    /** Starts a console on the given platform. */
    public static RunningConsole start(Path directory, Platform platform) throws IOException {
        return new RunningConsole(directory, platform);
    }

    /** Returns the port on 127.0.0.1. */
    public int port() {
        return console.address().getPort();
    }

    /** See {@link Console#invitation}. */
    public String invitation() {
        return console.invitation(() -> Optional.of(new Caller("admin", Role.ADMIN)));
    }

    /** Returns the console's token store. */
    public TokenStore tokens() {
        return tokens;
    }

    /** Returns the secret of a role's token. */
    public String token(Role role) {
        return java.util.Objects.requireNonNull(texts.get(role));
    }

    /** Returns a request builder without credentials. */
    public HttpRequest.Builder request(String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
                .method(
                        method,
                        body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    }

    /** Sends a request and returns the response. */
    public HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    /** Calls the API with a role's token, or anonymously if the role is empty. */
    public HttpResponse<String> ask(Optional<Role> role, String method, String path, String body)
            throws Exception {
        HttpRequest.Builder request = request(method, API + path, body);
        role.ifPresent(known -> request.header("Authorization", "Bearer " + token(known)));
        return send(request);
    }

    /** Reads an API path as administrator. */
    public JsonElement read(String path) throws Exception {
        return JsonParser.parseString(ask(Optional.of(Role.ADMIN), "GET", path, "").body());
    }

    @Override
    public void close() {
        client.shutdownNow();
        console.close();
    }
}
