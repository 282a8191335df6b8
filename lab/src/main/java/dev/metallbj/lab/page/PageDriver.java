package dev.metallbj.lab.page;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.metallbj.lab.browser.Browser;
import java.time.Duration;
import java.util.List;

/**
 * Operates the status page that is open in a browser. One thread. Each method that waits throws {@link
 * IllegalStateException}, with the page's text, after 30 seconds.
 */
public final class PageDriver {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Browser browser;

    public PageDriver(Browser browser) {
        this.browser = browser;
    }

    /** Waits until the first element that matches a CSS selector shows all the texts. */
    public void awaitText(String selector, String... texts) {
        for (String text : texts) {
            browser.await(find(selector) + ".innerText.includes(" + quote(text) + ")", TIMEOUT);
        }
    }

    /** Waits until the Services table has exactly these rows, given as {@code NAMESPACE/NAME}. */
    public void awaitRows(List<String> services) {
        browser.await(
                "[...document.querySelectorAll('tbody tr')].map(({cells}) => `${cells[0].innerText}/${cells[1].innerText}`)"
                        + ".join() === " + quote(String.join(",", services)),
                TIMEOUT);
    }

    /** Waits until an element is visible, and clicks it. */
    public void click(String selector) {
        browser.await(find(selector) + ".checkVisibility() && !" + find(selector) + ".click()", TIMEOUT);
    }

    /** Sets the search field or a drop-down filter of the Services table. */
    public void filter(String name, String value) {
        browser.evaluate("Object.assign(" + find("#filters [name=" + name + "]") + ", {value: " + quote(value)
                + "}).dispatchEvent(new Event('input', {bubbles: true}))");
    }

    /** Presses Enter in the search field. */
    public void submitSearch() {
        browser.evaluate(find("#search") + ".dispatchEvent(new KeyboardEvent('keydown', {key: 'Enter'}))");
    }

    /** Advances the page's wall clock, but not its timers or its monotonic clock, as a laptop's sleep does. */
    public void advanceClock(Duration step) {
        browser.evaluate("{ const now = Date.now; Date.now = () => now() + " + step.toMillis() + " }");
    }

    /** Returns the number of elements that match a CSS selector. */
    public int count(String selector) {
        return browser.evaluate("document.querySelectorAll(" + quote(selector) + ").length")
                .asInt();
    }

    private static String find(String selector) {
        return "document.querySelector(" + quote(selector) + ")";
    }

    private static String quote(String text) {
        return TextNode.valueOf(text).toString();
    }
}
