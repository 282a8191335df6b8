package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.speaker.layer2.packet.ReceivedFrame;
import dev.metallbj.speaker.layer2.table.Announcements;
import dev.metallbj.speaker.membership.PauseDetector;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A capture's dependencies.
 *
 * @param published supplies the latest announcements. It is called for each frame, so it must be one volatile read
 * @param claims queues another host's claim or proof frame, and returns false if the queue is full; must not block
 * @param metrics counts dropped frames
 * @param onFailure called on the capture's thread if it ends unexpectedly; must not block
 * @param nanoTime the monotonic clock of the published snapshot
 * @param pauseDetector detects process pauses
 * @param gossipDueAt since when the gossip loop has been waiting for the CPU, in monotonic nanoseconds; in the future
 *     if it is not waiting. It must be one volatile read
 */
public record CaptureDependencies(
        Supplier<Announcements> published,
        Predicate<ReceivedFrame> claims,
        CaptureMetrics metrics,
        Runnable onFailure,
        LongSupplier nanoTime,
        PauseDetector pauseDetector,
        LongSupplier gossipDueAt) {}
