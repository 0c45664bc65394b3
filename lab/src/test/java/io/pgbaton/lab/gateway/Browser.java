package io.pgbaton.lab.gateway;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.logging.Level;
import org.junit.jupiter.api.Assumptions;
import org.openqa.selenium.By;
import org.openqa.selenium.Cookie;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.support.ui.WebDriverWait;

/**
 * Drives Debian's Chromium in headless mode. Background networking is disabled, so it loads only
 * the requested pages.
 */
final class Browser implements AutoCloseable {

    private static final Path DRIVER = Path.of("/usr/bin/chromedriver");
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ChromeDriver driver;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
    }

    /**
     * Starts the browser, or skips the test if chromedriver is missing. {@code ./pgbaton test
     * standard} installs it.
     */
    static Browser start() {
        Assumptions.assumeTrue(
                Files.exists(DRIVER),
                "no chromedriver is installed; ./pgbaton test standard installs it");
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        ChromeOptions options = new ChromeOptions();
        options.setBinary("/usr/bin/chromium");
        options.setCapability("goog:loggingPrefs", logs);
        options.addArguments(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync");
        if ("root".equals(System.getProperty("user.name"))) {
            options.addArguments("--no-sandbox");
        }
        ChromeDriverService service =
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(new File(DRIVER.toString()))
                        .usingAnyFreePort()
                        .build();
        return new Browser(new ChromeDriver(service, options));
    }

    void open(String url) {
        driver.get(url);
    }

    void width(int pixels) {
        driver.manage().window().setSize(new Dimension(pixels, 900));
    }

    /** Waits until an element that matches the selector contains the text. */
    void await(String selector, String text) {
        new WebDriverWait(driver, TIMEOUT)
                .ignoring(StaleElementReferenceException.class)
                .withMessage(
                        () -> selector + " to say \"" + text + "\"; the page:\n" + text("body"))
                .until(page ->
                        page.findElements(By.cssSelector(selector)).stream()
                                .anyMatch(found -> found.getText().contains(text)));
    }

    String text(String selector) {
        return driver.findElement(By.cssSelector(selector)).getText();
    }

    /** Waits until the element can be clicked, and clicks it. */
    void click(String selector) {
        new WebDriverWait(driver, TIMEOUT)
                .ignoring(StaleElementReferenceException.class)
                .withMessage(() -> selector + " to be enabled; the page:\n" + text("body"))
                .until(page -> {
                    WebElement found = page.findElement(By.cssSelector(selector));
                    boolean ready = found.isDisplayed() && found.isEnabled();
                    if (ready) {
                        found.click();
                    }
                    return ready;
                });
    }

    /** Waits until the field can be used, and types into it. */
    void type(String selector, String text) {
        click(selector);
        driver.findElement(By.cssSelector(selector)).sendKeys(text);
    }

    boolean isEnabled(String selector) {
        return driver.findElement(By.cssSelector(selector)).isEnabled();
    }

    void reload() {
        driver.navigate().refresh();
    }

    /** Returns the cookies of the current page, including those that scripts cannot read. */
    Set<Cookie> cookies() {
        return driver.manage().getCookies();
    }

    /** Saves a picture of the window in {@code target/screenshots}, for a person to review. */
    void screenshot(String name) {
        try {
            Files.write(
                    Files.createDirectories(Path.of("target/screenshots")).resolve(name + ".png"),
                    driver.getScreenshotAs(OutputType.BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs JavaScript in the page and returns its result. */
    Object run(String script) {
        return driver.executeScript(script);
    }

    /**
     * Returns the warnings and errors in the browser console, including content security policy
     * violations.
     */
    List<String> complaints() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue())
                .map(LogEntry::getMessage)
                .toList();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
