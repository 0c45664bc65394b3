package io.pgbaton.lab.gateway;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Uses the web console's buttons and dialog in a browser. */
record Console(Browser browser) {

    static final String URL = "http://127.0.0.81:8080/";

    private static final String START = "dialog button[type=submit]";

    /** Signs in with a named token as the password, and opens the console. */
    void signIn(String token) {
        browser.open(URL.replace("//", "//any:" + token + "@") + "sign-in-token");
        browser.open(URL);
        browser.await("#login", "Signed in as");
    }

    /** Clicks an operation's button, and waits for a text in the dialog's report. */
    void open(String action, String report) {
        browser.click(button(action));
        browser.await("dialog .report", report);
    }

    static String button(String action) {
        return "button[data-action=" + action + "]";
    }

    boolean canStart() {
        return browser.isEnabled(START);
    }

    /** Enters the reason, and starts the operation. */
    void start(String reason) {
        browser.type("dialog [name=reason]", reason);
        browser.click(START);
    }

    /** Waits until the operation has succeeded, and closes the dialog. */
    void awaitSuccess() {
        browser.await("dialog .followed .result", "Succeeded");
        close();
    }

    void close() {
        browser.click("dialog button.close");
    }

    /**
     * Opens a page of another origin that tries to place a hold with the browser's login, by script
     * and then by a form. The page has the gateway's host and another port, so that SameSite does
     * not withhold cookies.
     */
    void visitForgingSite() throws IOException {
        byte[] page =
                """
                <form method="post" enctype="text/plain" action="%1$s"><input name='{"reason": "forged' value='"}'></form>
                <script>
                const post = (mode, headers) => fetch('%1$s', {method: 'POST', mode, headers, credentials: 'include', body: '{"reason": "forged"}'});
                Promise.allSettled([post('no-cors', {}), post('cors', {'Content-Type': 'application/json', 'Idempotency-Key': 'forged'})])
                    .then(() => document.forms[0].submit());
                </script>
                """
                        .formatted(URL + "api/v1/clusters/orders/holds")
                        .getBytes(StandardCharsets.UTF_8);
        HttpServer site = HttpServer.create(new InetSocketAddress(URI.create(URL).getHost(), 0), 0);
        site.createContext(
                "/",
                exchange -> {
                    exchange.getResponseHeaders().add("Content-Type", "text/html");
                    exchange.sendResponseHeaders(200, page.length);
                    exchange.getResponseBody().write(page);
                    exchange.close();
                });
        site.start();
        try {
            browser.open(URL.replace("8080", Integer.toString(site.getAddress().getPort())));
            // The role is checked first, so this response shows that the browser did send the
            // login.
            browser.await("body", "cross-site request");
        } finally {
            site.stop(0);
        }
    }
}
