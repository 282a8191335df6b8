package dev.metallbj.speaker.layer2.probe;

/** How a lost speaker's view of the API compares with this speaker's, according to its proof frames (behaviour 7.2). */
public enum ApiView {
    /** The lost speaker has not read what this one read a while ago. */
    OLDER,
    /** Both have read the same objects, so their elections agree. */
    SAME,
    /** This speaker has not read what the lost one read a while ago. */
    NEWER
}
