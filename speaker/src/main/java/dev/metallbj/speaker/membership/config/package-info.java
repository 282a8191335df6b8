/**
 * Reads the gossip settings: memberlist's parameter file and the secret.
 *
 * <p>This package defines the parameters' names, formats and ranges, the profiles, and the location of the secret. It
 * reads two files once, when the speaker starts. It does not depend on sockets or members, and names flags only in
 * error messages. See "Settings" in docs/development/gossip.md.
 */
@NullMarked
package dev.metallbj.speaker.membership.config;

import org.jspecify.annotations.NullMarked;
