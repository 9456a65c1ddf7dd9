package io.macula.gossip.beam;

/**
 * A struct as an argument of an {@link ErlangRpc} call. The other node builds it with
 * {@code struct!/2}, so omitted fields get their defaults.
 *
 * @param module the struct's module, such as {@code MyApp.Order}
 * @param fields a record, another object, or a map whose keys are constants
 */
public record ElixirStruct(String module, Object fields) {

}
