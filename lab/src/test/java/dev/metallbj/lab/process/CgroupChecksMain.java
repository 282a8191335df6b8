package dev.metallbj.lab.process;

import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;

/** Runs the tests of {@link CgroupIT} in a guest, which has no test runner. It fails if a test fails or is skipped. */
public final class CgroupChecksMain {
    private CgroupChecksMain() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        for (Method method : CgroupIT.class.getDeclaredMethods()) {
            if (method.isAnnotationPresent(Test.class)) {
                System.out.println(method.getName());
                CgroupIT test = new CgroupIT();
                test.begin();
                try {
                    method.invoke(test);
                } finally {
                    test.end();
                }
            }
        }
    }
}
