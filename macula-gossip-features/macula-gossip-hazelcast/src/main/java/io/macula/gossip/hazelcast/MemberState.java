package io.macula.gossip.hazelcast;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What a node reports of its Hazelcast member.
 *
 * @param cluster the name of its Hazelcast cluster
 * @param host the member's host
 * @param port the member's port
 * @param joinable whether it has founded or is joining a cluster, rather than still
 * waiting
 */
record MemberState(String cluster, String host, int port, boolean joinable) {

	List<Object> toMessage() {
		return List.of(this.cluster, this.host, this.port, this.joinable);
	}

	static @Nullable MemberState read(@Nullable Object message) {
		return (message instanceof List<?> list && list.size() >= 4 && list.get(0) instanceof String cluster
				&& list.get(1) instanceof String host && list.get(2) instanceof Integer port
				&& list.get(3) instanceof Boolean joinable) ? new MemberState(cluster, host, port, joinable) : null;
	}

}
