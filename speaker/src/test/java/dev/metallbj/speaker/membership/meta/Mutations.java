package dev.metallbj.speaker.membership.meta;

import java.util.Arrays;
import java.util.Random;

/** Damages encoded messages for the fuzz tests. */
final class Mutations {
    private Mutations() {}

    /** Changes, truncates or extends the message up to four times, often in its header. May modify the array. */
    static byte[] apply(byte[] bytes, Random random) {
        byte[] result = bytes;
        for (int i = 1 + random.nextInt(4); i > 0 && result.length > 0; i--) {
            int at = random.nextInt(random.nextBoolean() ? Math.min(result.length, 12) : result.length);
            switch (random.nextInt(4)) {
                case 0 -> result[at] ^= (byte) (1 << random.nextInt(8));
                case 1 -> result[at] = (byte) random.nextInt(256);
                case 2 -> result = Arrays.copyOf(result, at);
                default -> result = Arrays.copyOf(result, result.length + random.nextInt(9));
            }
        }
        return result;
    }
}
