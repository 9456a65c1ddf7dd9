package io.macula.gossip.contract.cache;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

import io.macula.gossip.contract.Cluster;

/**
 * A {@link VersionedInstance} that takes commands from standard input.
 */
public final class VersionedProcess {

	private VersionedProcess() {
	}

	/**
	 * Run {@code <operation> <store> <id> <row>}, and return the row that it has seen.
	 */
	static String run(VersionedInstance instance, String command) {
		String[] words = command.split(" ");
		Subject subject = VersionedInstance.SUBJECTS.stream()
			.filter((each) -> each.toString().equals(words[1]))
			.findAny()
			.orElseThrow();
		int id = Integer.parseInt(words[2]);
		int row = Integer.parseInt(words[3]);
		if (words[0].equals("read")) {
			return String.valueOf(instance.read(subject, subject.hasLoader() ? Read.LOADING_CACHE : Read.GET_THEN_PUT,
					id, Load.of(() -> row)));
		}
		if (words[0].equals("put")) {
			instance.cache(subject).put(Versions.key(id), row);
		}
		else {
			Way.valueOf(words[0]).evict(instance.context, instance.cache(subject), Versions.key(id));
		}
		instance.flush();
		return words[3];
	}

	public static void main(String[] args) {
		VersionedInstance instance = new VersionedInstance(VersionedInstance.Launcher.with(List.of(args)),
				new Versions());
		System.out.println("> started " + Cluster.service(instance.context).getNodeName());
		new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
			.forEach((line) -> System.out.println("> = " + run(instance, line)));
	}

}
