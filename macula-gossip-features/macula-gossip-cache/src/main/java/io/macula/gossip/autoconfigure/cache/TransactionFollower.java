package io.macula.gossip.autoconfigure.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import io.macula.gossip.cache.marks.ChangeLog;
import io.macula.gossip.cache.marks.TransactionStarts;
import io.macula.gossip.feature.OptionalClass;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.ConfigurableTransactionManager;

/**
 * Lets {@link TransactionStarts} follow each transaction manager, without creating one
 * that is lazy.
 */
final class TransactionFollower implements BeanPostProcessor, SmartInitializingSingleton, DisposableBean {

	private static final boolean TRANSACTIONS = OptionalClass.TRANSACTIONS.isPresent();

	private final ConfigurableListableBeanFactory beans;

	/** A parent's managers outlive this context. */
	private final List<Runnable> removals = new ArrayList<>();

	TransactionFollower(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (TRANSACTIONS && bean instanceof ConfigurableTransactionManager) {
			follow(bean);
		}
		return bean;
	}

	/**
	 * Follow the managers that no post-processor of this context has seen.
	 */
	@Override
	public void afterSingletonsInstantiated() {
		BeanFactory factory = this.beans;
		while (TRANSACTIONS && factory instanceof ConfigurableListableBeanFactory context) {
			for (String name : context.getBeanNamesForType(ConfigurableTransactionManager.class, false, false)) {
				Optional.ofNullable(context.getSingleton(name)).map(this::follow).ifPresent(this.removals::add);
			}
			factory = context.getParentBeanFactory();
		}
	}

	private @Nullable Runnable follow(Object manager) {
		return this.beans.getBean(ChangeLog.class).transactions().follow(manager);
	}

	@Override
	public void destroy() {
		this.removals.forEach(Runnable::run);
	}

}
