package io.macula.gossip.cache.direct;

import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.support.logging.LogText;

/**
 * Reports the covered managers and caches that cannot be wrapped, and whose direct
 * evictions therefore stay local. Start-up fails if a bean's code evicts through one. If
 * that is only possible, or shows after start-up, a warning is logged. Thread-safe.
 */
final class UnwrappedBeans {

	private final DirectUsers users;

	private final DirectEvictions evictions;

	/** Those that have not been judged yet, by their subjects. */
	private final NavigableMap<String, Finding> findings = new ConcurrentSkipListMap<>();

	private volatile boolean started;

	UnwrappedBeans(DirectUsers users, DirectEvictions evictions) {
		this.users = users;
		this.evictions = evictions;
	}

	/**
	 * Report a manager.
	 * @param covered tests whether the name of a cache is covered
	 */
	void manager(String bean, String reason, Predicate<String> covered) {
		add(new Finding(bean, "the cache manager '%s'".formatted(bean), reason, (code) -> code.names(covered)));
	}

	void cacheBean(String bean, String reason) {
		add(new Finding(bean, "the Cache bean '%s'".formatted(bean), reason, (code) -> true));
	}

	void cacheOf(String manager, String cache, String reason) {
		add(new Finding(manager, "the cache '%s' of '%s'".formatted(LogText.sanitize(cache), manager), reason,
				(code) -> code.names(cache::equals)));
	}

	boolean isChecked() {
		return this.started;
	}

	private void add(Finding finding) {
		this.findings.put(finding.subject(), finding);
		if (this.started) {
			warn();
		}
	}

	/**
	 * Judge what has been reported so far, once all beans exist.
	 * @throws GossipConfigurationException if a bean's evictions would be lost
	 */
	void check() {
		this.findings.values().forEach(this::refuseIfEvicted);
		this.started = true;
		warn();
	}

	private void refuseIfEvicted(Finding finding) {
		for (Map.Entry<String, Class<?>> user : this.users.dependingOn(finding.bean()).entrySet()) {
			ClassCode code = new ClassCode(user.getValue());
			if (code.evicts() && finding.concerns().test(code)) {
				throw new GossipConfigurationException("cache.direct-evictions",
						"The bean '%s' evicts through %s, which cannot be wrapped: %s. The other instances would keep the old entries."
							.formatted(user.getKey(), finding.subject(), finding.reason()),
						"Remove that obstacle, or evict with ClusterCaches. If direct evictions may stay local, set macula.gossip.cache.direct-evictions=false.");
			}
		}
	}

	private void warn() {
		Map.Entry<String, Finding> next;
		while ((next = this.findings.pollFirstEntry()) != null) {
			Finding finding = next.getValue();
			if (this.users.mayExist(finding.bean())) {
				this.evictions.notWrapped(finding.subject(), finding.reason());
			}
		}
	}

	private record Finding(String bean, String subject, String reason, Predicate<ClassCode> concerns) {
	}

}
