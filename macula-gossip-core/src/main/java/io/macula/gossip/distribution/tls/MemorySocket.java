package io.macula.gossip.distribution.tls;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/**
 * One end of a connection in memory, with what TLS needs of a socket. Reads have no
 * timeout and ignore interrupts, so load cannot make them fail. One thread reads, and any
 * may write or close.
 */
final class MemorySocket extends Socket {

	private final Pipe incoming;

	private final Pipe outgoing;

	MemorySocket() {
		this(new Pipe(), new Pipe());
	}

	private MemorySocket(Pipe incoming, Pipe outgoing) {
		super(Proxy.NO_PROXY);
		this.incoming = incoming;
		this.outgoing = outgoing;
	}

	MemorySocket otherEnd() {
		return new MemorySocket(this.outgoing, this.incoming);
	}

	@Override
	public InputStream getInputStream() {
		return this.incoming;
	}

	@Override
	public OutputStream getOutputStream() {
		return new OutputStream() {

			@Override
			public void write(int value) {
				MemorySocket.this.outgoing.add(value & 0xFF);
			}

		};
	}

	@Override
	public boolean isConnected() {
		return true;
	}

	@Override
	public InetAddress getInetAddress() {
		return InetAddress.getLoopbackAddress();
	}

	@Override
	public int getPort() {
		return 0;
	}

	@Override
	public int getSoTimeout() {
		return 0;
	}

	@Override
	public int getSoLinger() {
		return -1;
	}

	@Override
	public void shutdownInput() {
		this.incoming.close();
	}

	@Override
	public void shutdownOutput() {
		this.outgoing.close();
	}

	@Override
	public void close() throws IOException {
		shutdownInput();
		shutdownOutput();
		super.close();
	}

	private static final class Pipe extends InputStream {

		private final Queue<Integer> bytes = new ConcurrentLinkedQueue<>();

		/** One permit for each byte, and one for the end of the stream. */
		private final Semaphore readable = new Semaphore(0);

		void add(int value) {
			this.bytes.add(value);
			this.readable.release();
		}

		@Override
		public int read() {
			this.readable.acquireUninterruptibly();
			Integer next = this.bytes.poll();
			if (next == null) {
				this.readable.release();
				return -1;
			}
			return next;
		}

		@Override
		public int read(byte[] buffer, int offset, int length) throws IOException {
			return super.read(buffer, offset, Math.min(length, Math.max(1, this.bytes.size())));
		}

		@Override
		public void close() {
			this.readable.release();
		}

	}

}
