package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class WarmUpTest {

    @Test
    void eachRoundCoversBothSidesOfAMoveAndAStandInAndATakeover() throws InterruptedException {
        WarmUp warmUp = new WarmUp();
        List<String> announced = new ArrayList<>();
        warmUp.simulate(() -> announced.add(warmUp.describe()));
        assertEquals(
                Collections.nCopies(4, List.of("48", "0", "48, standing in", "48")).stream()
                        .flatMap(List::stream)
                        .toList(),
                announced);
    }

    @Test
    void logsNothing() throws InterruptedException {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        Level level = root.getLevel();
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        root.addAppender(log);
        root.setLevel(Level.INFO);
        try {
            WarmUp.run(() -> {});
        } finally {
            root.setLevel(level);
            root.detachAppender(log);
        }
        assertEquals(List.of(), log.list);
    }
}
