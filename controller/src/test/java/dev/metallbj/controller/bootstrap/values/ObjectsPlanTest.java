package dev.metallbj.controller.bootstrap.values;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ObjectsPlanTest {
    private static final ValuesObjectName POOL = new ValuesObjectName(ObjectKind.POOL, "a");
    private static final ValuesObjectName OLD_POOL = new ValuesObjectName(ObjectKind.POOL, "old");
    private static final ValuesObjectName OLD_ADVERTISEMENT = new ValuesObjectName(ObjectKind.ADVERTISEMENT, "old");
    private static final DesiredObject WANTED = new DesiredObject(POOL, "{}");

    @Test
    void appliesDesiredObjectsEvenIfTheyExist() {
        assertEquals(new ObjectsPlan(List.of(WANTED), List.of()), ObjectsPlan.of(List.of(WANTED), Set.of(POOL)));
    }

    @Test
    void prunesAdvertisementsBeforePools() {
        assertEquals(
                new ObjectsPlan(List.of(WANTED), List.of(OLD_ADVERTISEMENT, OLD_POOL)),
                ObjectsPlan.of(List.of(WANTED), Set.of(OLD_POOL, POOL, OLD_ADVERTISEMENT)));
    }

    @Test
    void theSameNameOfAnotherKindIsAnotherObject() {
        ValuesObjectName advertisement = new ValuesObjectName(ObjectKind.ADVERTISEMENT, "a");
        assertEquals(
                List.of(advertisement),
                ObjectsPlan.of(List.of(WANTED), Set.of(advertisement)).prune());
        assertEquals(List.of(WANTED), ObjectsPlan.missing(List.of(WANTED), Set.of(advertisement)));
        assertEquals(List.of(), ObjectsPlan.missing(List.of(WANTED), Set.of(POOL, advertisement)));
    }
}
