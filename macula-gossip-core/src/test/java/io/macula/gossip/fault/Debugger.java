package io.macula.gossip.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.Method;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import io.macula.gossip.fixture.PeerProgram;

/**
 * A debugger that attaches to the JVM of a {@link PeerProgram} and makes its threads
 * throw an error. Tests use it to inject faults into code that has no test hook.
 */
final class Debugger implements AutoCloseable {

	private static final Duration LIMIT = Duration.ofSeconds(10);

	private static final int STEP_MILLIS = 50;

	private final VirtualMachine machine;

	private final ObjectReference fault;

	private final List<EventSet> held = new ArrayList<>();

	/**
	 * Attach to a process.
	 * @param port the debug port of its JVM
	 */
	Debugger(int port) throws Exception {
		AttachingConnector connector = Bootstrap.virtualMachineManager()
			.attachingConnectors()
			.stream()
			.filter((candidate) -> candidate.transport().name().equals("dt_socket"))
			.findFirst()
			.orElseThrow();
		Map<String, Connector.Argument> arguments = connector.defaultArguments();
		arguments.get("hostname").setValue("127.0.0.1");
		arguments.get("port").setValue(String.valueOf(port));
		this.machine = connector.attach(arguments);
		ReferenceType program = type(PeerProgram.class.getName());
		this.fault = (ObjectReference) program.getValue(program.fieldByName("FAULT"));
	}

	/**
	 * Return the JVM option that opens a debug port on the loopback interface.
	 */
	static String options(int port) {
		return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:" + port;
	}

	/**
	 * Suspend each thread that enters a method, until the next {@link #throwAt} returns.
	 * @param type the class name
	 * @param method the method name; the overload with the fewest parameters is used
	 */
	void holdAt(String type, String method) {
		breakAt(type, method);
	}

	/**
	 * Make one thread throw {@link PeerProgram#FAULT} when it enters the given method.
	 * Only a thread whose name starts with the given prefix is affected.
	 * @param type the name of the class that declares the method
	 * @param method the method name; the overload with the fewest parameters is used
	 * @param thread the prefix of the thread name
	 * @param provoke an action that is run once to make a thread reach the method
	 */
	void throwAt(String type, String method, String thread, Runnable provoke) throws Exception {
		BreakpointRequest request = breakAt(type, method);
		try {
			long begun = System.nanoTime();
			provoke.run();
			while (!hasThrown(request, thread)) {
				if (System.nanoTime() - begun > LIMIT.toNanos()) {
					throw new AssertionError("No thread '%s' reached %s.%s".formatted(thread, type, method));
				}
			}
		}
		finally {
			this.machine.eventRequestManager().deleteAllBreakpoints();
			this.held.forEach(EventSet::resume);
			this.held.clear();
			EventSet late = this.machine.eventQueue().remove(STEP_MILLIS);
			while (late != null) {
				late.resume();
				late = this.machine.eventQueue().remove(STEP_MILLIS);
			}
		}
	}

	/**
	 * Return the names of all threads.
	 */
	List<String> threads() {
		return this.machine.allThreads().stream().map(ThreadReference::name).toList();
	}

	private BreakpointRequest breakAt(String type, String method) {
		Method target = type(type).methodsByName(method)
			.stream()
			.min(Comparator.comparing((candidate) -> candidate.argumentTypeNames().size()))
			.orElseThrow();
		BreakpointRequest request = this.machine.eventRequestManager().createBreakpointRequest(target.location());
		request.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
		request.enable();
		return request;
	}

	private boolean hasThrown(BreakpointRequest request, String thread) throws Exception {
		EventSet events = this.machine.eventQueue().remove(STEP_MILLIS);
		if (events == null) {
			return false;
		}
		if (events.stream().noneMatch((event) -> request.equals(event.request()))) {
			this.held.add(events);
			return false;
		}
		boolean thrown = false;
		for (Event event : events) {
			if (!thrown && event instanceof BreakpointEvent breakpoint
					&& breakpoint.thread().name().startsWith(thread)) {
				breakpoint.thread().stop(this.fault);
				thrown = true;
			}
		}
		events.resume();
		return thrown;
	}

	private ReferenceType type(String name) {
		return this.machine.classesByName(name)
			.stream()
			.findFirst()
			.orElseThrow(() -> new AssertionError("Class is not loaded in the debugged process: " + name));
	}

	@Override
	public void close() {
		try {
			this.machine.dispose();
		}
		catch (VMDisconnectedException ex) {
			// The process has already exited
		}
	}

}
