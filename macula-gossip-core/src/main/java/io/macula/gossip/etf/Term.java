package io.macula.gossip.etf;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * An Erlang value. Terms are immutable and are compared by content, as with Erlang's
 * {@code =:=}. {@link Object#toString()} returns Erlang notation, such as
 * <code>{ok,[1,2],&lt;&lt;"x"&gt;&gt;}</code>.
 * <p>
 * Plain Java values are converted to terms with {@link #of(Object)}, and back with
 * {@link #toJava()}:
 * <table>
 * <caption>Java values and terms</caption>
 * <tr>
 * <th>Java, passed to {@code of}</th>
 * <th>term</th>
 * <th>Java, returned by {@code toJava}</th>
 * </tr>
 * <tr>
 * <td>{@code null}</td>
 * <td>atom {@code undefined}</td>
 * <td>{@code null}</td>
 * </tr>
 * <tr>
 * <td></td>
 * <td>atom {@code nil}, Elixir's null value</td>
 * <td>{@code null}</td>
 * </tr>
 * <tr>
 * <td>{@link Boolean}</td>
 * <td>atom {@code true} or {@code false}</td>
 * <td>{@link Boolean}</td>
 * </tr>
 * <tr>
 * <td></td>
 * <td>any other atom</td>
 * <td>{@link String}, its name</td>
 * </tr>
 * <tr>
 * <td>{@link Byte}, {@link Short}, {@link Integer}, {@link Long}, {@link BigInteger}</td>
 * <td>integer</td>
 * <td>{@link Long} if it fits in 64 bits, otherwise {@link BigInteger}</td>
 * </tr>
 * <tr>
 * <td>{@link Float}, {@link Double}, finite</td>
 * <td>float</td>
 * <td>{@link Double}</td>
 * </tr>
 * <tr>
 * <td>{@link String}</td>
 * <td>binary, UTF-8</td>
 * <td>{@link String}</td>
 * </tr>
 * <tr>
 * <td>{@code byte[]}</td>
 * <td>binary</td>
 * <td>{@link String} if the bytes are valid UTF-8, even by coincidence, otherwise
 * {@code byte[]}; {@link BinaryTerm#bytes()} always returns the bytes</td>
 * </tr>
 * <tr>
 * <td>{@link List}</td>
 * <td>list</td>
 * <td>{@link List}, unmodifiable</td>
 * </tr>
 * <tr>
 * <td></td>
 * <td>tuple</td>
 * <td>{@link List}, unmodifiable</td>
 * </tr>
 * <tr>
 * <td>{@link Map}</td>
 * <td>map, in iteration order</td>
 * <td>{@link Map}, unmodifiable, in the order of the term; the {@link MapTerm} itself if
 * a key is not an atom, number or UTF-8 binary, if two keys would convert to the same
 * value, or if there are more than 1,000 keys and they would not all be of the same
 * comparable class</td>
 * </tr>
 * <tr>
 * <td>{@link Term}</td>
 * <td>itself</td>
 * <td>itself, for bit string, improper list, pid, port, reference, function and
 * export</td>
 * </tr>
 * </table>
 */
public sealed interface Term permits AtomTerm, IntegerTerm, FloatTerm, BinaryTerm, BitStringTerm, TupleTerm, ListTerm,
		MapTerm, PidTerm, PortTerm, ReferenceTerm, FunctionTerm, ExportTerm {

	/**
	 * Return this term as a plain Java value, according to the table in the
	 * {@linkplain Term class documentation}.
	 * @return the value; {@code null} for the atoms {@code undefined} and {@code nil}
	 */
	@Nullable Object toJava();

	/**
	 * Return this term in Erlang notation, truncated to the given length. Use this method
	 * for logging, so that large terms from other nodes cannot flood the log.
	 * @param length the maximum number of characters before truncation, 0 or more
	 * @return the result of {@code toString()} or, if that is longer, its first
	 * {@code length} characters followed by three dots; long strings and numbers may be
	 * formatted differently
	 */
	default String toString(int length) {
		return Notation.of(this, length);
	}

	/**
	 * Return the term for a plain Java value, according to the table in the
	 * {@linkplain Term class documentation}.
	 * @param value the value; may be {@code null}
	 * @return the term
	 * @throws IllegalArgumentException if the value or a nested value is of a class that
	 * the table does not list, is a non-finite float, or is a string with an unpaired
	 * surrogate; or if two keys of a map convert to the same term
	 */
	static Term of(@Nullable Object value) {
		if (value == null) {
			return AtomTerm.UNDEFINED;
		}
		if (value instanceof Term term) {
			return term;
		}
		if (value instanceof String text) {
			return BinaryTerm.ofUtf8(text);
		}
		if (value instanceof Boolean truth) {
			return (truth) ? AtomTerm.TRUE : AtomTerm.FALSE;
		}
		if (value instanceof Long || value instanceof Integer || value instanceof Short || value instanceof Byte) {
			return IntegerTerm.of(((Number) value).longValue());
		}
		if (value instanceof BigInteger number) {
			return IntegerTerm.of(number);
		}
		if (value instanceof Double || value instanceof Float) {
			return FloatTerm.of(((Number) value).doubleValue());
		}
		if (value instanceof byte[] bytes) {
			return BinaryTerm.of(bytes);
		}
		if (value instanceof List<?> list) {
			return ofList(list);
		}
		if (value instanceof Map<?, ?> map) {
			return Keys.toTerm(map, Term::of);
		}
		if (value instanceof BigDecimal) {
			throw new IllegalArgumentException(
					"Cannot convert a java.math.BigDecimal to a term, because an Erlang float would round it; send it as a String");
		}
		throw new IllegalArgumentException("Cannot convert " + value.getClass().getName()
				+ " to a term; supported types are Term, String, Boolean, Byte, Short, Integer, Long, BigInteger, Float, Double, byte[], List and Map");
	}

	private static Term ofList(List<?> list) {
		List<Term> elements = new ArrayList<>(list.size());
		for (Object element : list) {
			elements.add(of(element));
		}
		return ListTerm.of(elements);
	}

}
