package dev.metallbj.controller.service;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.home.SpeakerWatch;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes the nodes that announce Services away from home their home, a few at a time: each is a write that every speaker and every node's proxy is told of.
 * One term of leadership; on the reconciler's thread. Costs nothing while speakers have nothing to say.
 */
final class HomeCorrections {
    /** Services at a time, {@link #PAUSE} apart: 50 in a second. */
    static final int AT_ONCE = 10;

    static final Duration PAUSE = Duration.ofMillis(200);

    private final ReconcilerThread thread;
    private final SpeakerWatch speakers;
    private final AssignmentLoop loop;
    // With the node that announces it; empty = its user asks for another home.
    private final Map<ServiceKey, Optional<String>> due = new LinkedHashMap<>();
    private boolean listening;
    private boolean working;
    private boolean ended;

    /** Ignores the speakers until {@code delay} has passed. */
    HomeCorrections(ReconcilerThread thread, SpeakerWatch speakers, AssignmentLoop loop, Duration delay) {
        this.thread = thread;
        this.speakers = speakers;
        this.loop = loop;
        thread.after(delay, this::listen);
    }

    private void listen() {
        if (ended) {
            return;
        }
        listening = true;
        loop.askedForAnotherHome().forEach(service -> due.put(service, Optional.empty()));
        speakers.nodesWithGuests().forEach(this::heard);
        work();
    }

    /** The speaker of this node says something else now. */
    void heard(String node) {
        if (listening && !ended) {
            Set<ServiceKey> guests = speakers.awayFromHome(node);
            Optional<String> announcer = Optional.of(node);
            due.entrySet().removeIf(one -> one.getValue().equals(announcer) && !guests.contains(one.getKey()));
            guests.forEach(service -> due.put(service, announcer));
            work();
        }
    }

    /** The term is over. */
    void end() {
        ended = true;
        due.clear();
    }

    private void work() {
        if (working || due.isEmpty()) {
            return;
        }
        working = true;
        Iterator<Map.Entry<ServiceKey, Optional<String>>> next = due.entrySet().iterator();
        Map<ServiceKey, Optional<String>> now = new LinkedHashMap<>();
        while (now.size() < AT_ONCE && next.hasNext()) {
            Map.Entry<ServiceKey, Optional<String>> one = next.next();
            now.put(one.getKey(), one.getValue());
            next.remove();
        }
        now.forEach(loop::correctHome);
        thread.after(PAUSE, () -> {
            working = false;
            work();
        });
    }
}
