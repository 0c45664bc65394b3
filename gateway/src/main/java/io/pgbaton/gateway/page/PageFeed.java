package io.pgbaton.gateway.page;

import io.pgbaton.cluster.store.Json;
import io.pgbaton.cluster.time.Wait;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.subscription.BackPressureStrategy;
import io.smallrye.mutiny.subscription.MultiEmitter;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Sends the page's data to all connected browsers: soon after each change, and every two seconds in
 * any case, so that a browser can distinguish a lost connection from an idle cluster. The data is
 * built once for all browsers, and not at all while none is connected. A slow browser skips to the
 * latest version.
 */
public final class PageFeed {

    private static final Logger LOG = Logger.getLogger(PageFeed.class);
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(2);

    /**
     * The minimum interval between updates. During a failover or switchover, the journal changes
     * every few milliseconds.
     */
    private static final Duration MIN_INTERVAL = Duration.ofMillis(250);

    private final Supplier<Page> pages;
    private final Set<MultiEmitter<? super Update>> browsers = ConcurrentHashMap.newKeySet();
    private final Semaphore changed = new Semaphore(0);
    private boolean running;

    public PageFeed(Supplier<Page> pages) {
        this.pages = pages;
    }

    /** Signals that the page's data may have changed. Does not block. */
    public void signalChange() {
        if (!browsers.isEmpty()) {
            changed.release();
        }
    }

    /** One version of the page's data, with its JSON for the users who may see all of it. */
    public record Update(Page page, String json) {}

    /** Returns an endless stream of the page's data. */
    public Multi<Update> subscribe() {
        return Multi.createFrom().<Update>emitter(this::join, BackPressureStrategy.LATEST);
    }

    private synchronized void join(MultiEmitter<? super Update> browser) {
        browsers.add(browser);
        browser.onTermination(() -> browsers.remove(browser));
        changed.release();
        if (!running) {
            running = true;
            Thread.ofVirtual().name("page-feed").start(this::run);
        }
    }

    private void run() {
        while (watched()) {
            changed.drainPermits();
            try {
                Page page = pages.get();
                Update update = new Update(page, Json.write(page));
                browsers.forEach(browser -> browser.emit(update));
            } catch (RuntimeException e) {
                LOG.error("cannot build the web page's data", e);
            }
            Wait.sleep(MIN_INTERVAL);
            await();
        }
    }

    private synchronized boolean watched() {
        running = !browsers.isEmpty();
        return running;
    }

    private void await() {
        try {
            boolean soon = changed.tryAcquire(IDLE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            LOG.tracef("page update due changed=%s", soon);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
