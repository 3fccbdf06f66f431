package dev.rensa.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A proxy that wants the password {@code user:secret}. It connects every tunnel to one port of loopback. */
final class TunnelProxy implements AutoCloseable {

    /** The first line of each request. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final int target;

    TunnelProxy(int target) throws IOException {
        this.target = target;
        inBackground(() -> {
            while (true) {
                Socket client = server.accept();
                inBackground(() -> serve(client));
            }
        });
    }

    String url(String userInfo) {
        return "http://" + userInfo + "127.0.0.1:" + server.getLocalPort();
    }

    private void serve(Socket client) throws IOException {
        try (client) {
            List<String> head = new BufferedReader(
                            new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            requests.add(head.getFirst());
            if (!head.contains("Proxy-Authorization: Basic dXNlcjpzZWNyZXQ=")) {
                answer(client, "407 Who\r\nProxy-Authenticate: Basic realm=\"a\"\r\nContent-Length: 0");
            } else if (head.getFirst().contains("forbidden")) {
                answer(client, "403 No\r\nContent-Length: 0");
            } else {
                tunnel(client);
            }
        }
    }

    private void tunnel(Socket client) throws IOException {
        try (Socket service = new Socket(InetAddress.getLoopbackAddress(), target)) {
            answer(client, "200 OK");
            inBackground(() -> client.getInputStream().transferTo(service.getOutputStream()));
            service.getInputStream().transferTo(client.getOutputStream());
        }
    }

    private static void answer(Socket client, String head) throws IOException {
        client.getOutputStream().write(("HTTP/1.1 " + head + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void inBackground(Work work) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                work.run();
            } catch (IOException e) {
                // A closed socket ends the work.
            }
        });
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
