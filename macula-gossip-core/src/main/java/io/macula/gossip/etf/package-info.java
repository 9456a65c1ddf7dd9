/**
 * Encoding and decoding of {@link Term terms} in Erlang's External Term Format. This
 * package performs no I/O, starts no threads and depends only on the JDK.
 * {@link TermDecoder} is safe for untrusted input. {@link TermEncoder} produces output
 * that OTP 25 and later can read.
 * <p>
 * Source: ERTS User's Guide, chapter "External Term Format".
 */
@NullMarked
package io.macula.gossip.etf;

import org.jspecify.annotations.NullMarked;
