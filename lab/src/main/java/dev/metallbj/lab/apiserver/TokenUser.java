package dev.metallbj.lab.apiserver;

import java.util.List;

/**
 * A user that authenticates with a static token.
 *
 * @param name the name in RBAC subjects
 * @param groups the groups in RBAC subjects
 * @param token valid only within one run
 */
record TokenUser(String name, List<String> groups, String token) {
    /** This group has all permissions without any role. */
    static final String ADMIN_GROUP = "system:masters";

    /** Returns the user's line in the file of {@code --token-auth-file}. */
    String tokenLine() {
        return token + "," + name + "," + name + ",\"" + String.join(",", groups) + "\"\n";
    }
}
