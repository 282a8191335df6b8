package dev.metallbj.controller.values;

/**
 * An object from the chart values.
 *
 * @param json the complete object to apply, including the label {@link ValuesDocument#LABEL}
 */
record DesiredObject(ObjectName name, String json) {}
