package dev.metallbj.controller.bootstrap.values;

/** Identifies an object in the controller's namespace. */
record ValuesObjectName(ObjectKind kind, String name) {

    /** Returns the form used in messages, such as {@code IPAddressPool primary}. */
    @Override
    public String toString() {
        return kind.text() + " " + name;
    }
}
