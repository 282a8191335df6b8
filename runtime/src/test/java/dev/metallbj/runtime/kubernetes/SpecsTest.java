package dev.metallbj.runtime.kubernetes;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import org.junit.jupiter.api.Test;

class SpecsTest {

    @Test
    void aStatusUpdateIsNotASpecChange() {
        assertTrue(Specs.areSame(object(99, 3), object(100, 3)));
        assertFalse(Specs.areSame(object(99, 3), object(100, 4)));
    }

    @Test
    void anOlderResourceVersionIsAChangeDespiteTheSameGeneration() {
        assertFalse(Specs.areSame(object(100, 3), object(99, 3)));
    }

    private static ObjectMeta object(long resourceVersion, long generation) {
        return new ObjectMetaBuilder()
                .withUid("u1")
                .withResourceVersion(Long.toString(resourceVersion))
                .withGeneration(generation)
                .build();
    }
}
