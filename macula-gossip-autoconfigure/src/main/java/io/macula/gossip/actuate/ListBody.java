package io.macula.gossip.actuate;

import java.util.ArrayList;
import java.util.Collection;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A JSON array that Actuator writes with its own mapper, and not with the application's.
 *
 * @param <E> the type of the elements
 */
final class ListBody<E> extends ArrayList<E> implements OperationResponseBody {

	ListBody(Collection<E> elements) {
		super(elements);
	}

}
