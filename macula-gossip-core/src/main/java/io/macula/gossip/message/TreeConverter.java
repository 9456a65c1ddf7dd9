package io.macula.gossip.message;

import java.lang.reflect.Type;

import org.jspecify.annotations.Nullable;

/**
 * A message converter that also maps objects to and from trees of maps, lists and scalar
 * values. Unlike JSON, a tree keeps decimals, bytes and terms as they are.
 */
public interface TreeConverter {

	/**
	 * Convert an object to a tree. The name of a property is an atom in snake case,
	 * unless an annotation gives it another spelling. A map keeps its keys.
	 * @throws RuntimeException if the object cannot be serialized
	 */
	@Nullable Object toTree(Object value);

	/**
	 * Convert a tree to a type. Fields that the type does not declare are ignored.
	 * @throws RuntimeException if the tree does not fit
	 */
	@Nullable Object fromTree(Object tree, Type type);

}
