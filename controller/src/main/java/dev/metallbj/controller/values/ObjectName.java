package dev.metallbj.controller.values;

/** Identifies an object in the controller's namespace. */
record ObjectName(ObjectKind kind, String name) {

    /** Returns the form used in messages, such as {@code IPAddressPool primary}. */
    @Override
    public String toString() {
        return kind.text() + " " + name;
    }
}
