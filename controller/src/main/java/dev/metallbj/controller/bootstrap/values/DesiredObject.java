package dev.metallbj.controller.bootstrap.values;

/**
 * An object from the chart values.
 *
 * @param json the complete object to apply, including the label {@link ValuesDocument#LABEL}
 */
record DesiredObject(ValuesObjectName name, String json) {}
