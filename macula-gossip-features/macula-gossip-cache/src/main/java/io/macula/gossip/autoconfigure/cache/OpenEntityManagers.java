package io.macula.gossip.autoconfigure.cache;

import io.macula.gossip.cache.marks.ChangeLog;
import io.macula.gossip.cache.marks.ValueOrigin;
import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.ServletRequestListener;
import org.jspecify.annotations.Nullable;

import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ObjectUtils;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Lets a request with an open {@code EntityManager}, as under open-in-view, count like a
 * transaction. Its queries return the entities that it has read before, however old they
 * are. Thread-safe.
 */
final class OpenEntityManagers implements ServletRequestListener {

	/** A child context has its own change log. */
	private final String attribute = ObjectUtils.identityToString(this);

	private final ChangeLog log;

	OpenEntityManagers(ChangeLog log) {
		this.log = log;
		log.transactions().followRequests(this::startOfRequest);
	}

	@Override
	public void requestInitialized(ServletRequestEvent event) {
		event.getServletRequest().setAttribute(this.attribute, ValueOrigin.ofTransaction(this.log.position()));
	}

	@Override
	public void requestDestroyed(ServletRequestEvent event) {
		if (event.getServletRequest().getAttribute(this.attribute) instanceof ValueOrigin start) {
			start.end();
		}
	}

	private @Nullable ValueOrigin startOfRequest() {
		RequestAttributes request = RequestContextHolder.getRequestAttributes();
		if (request == null || TransactionSynchronizationManager.getResourceMap()
			.values()
			.stream()
			.noneMatch(EntityManagerHolder.class::isInstance)) {
			return null;
		}
		try {
			// An asynchronous controller continues on another thread
			return (request.getAttribute(this.attribute, RequestAttributes.SCOPE_REQUEST) instanceof ValueOrigin start)
					? new ValueOrigin(start.position(), Thread.currentThread().getId(), null, start.kept()) : null;
		}
		catch (IllegalStateException ex) {
			// The application has passed the request to a task that outlives it
			return null;
		}
	}

}
