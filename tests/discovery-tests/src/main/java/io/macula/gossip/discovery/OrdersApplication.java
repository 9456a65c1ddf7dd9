package io.macula.gossip.discovery;

import java.util.Scanner;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * A service that responds with its {@code label} property. With {@code --warm-up}, it is
 * not ready until a line arrives on standard input.
 */
@EnableAutoConfiguration
@RestController
public class OrdersApplication implements ApplicationRunner {

	private final String label;

	OrdersApplication(Environment environment) {
		this.label = environment.getProperty("label", "orders");
	}

	/**
	 * Start the application.
	 * @param arguments the command line
	 */
	public static void main(String[] arguments) {
		SpringApplication.run(OrdersApplication.class, arguments);
	}

	@Override
	public void run(ApplicationArguments arguments) {
		if (arguments.containsOption("warm-up")) {
			new Scanner(System.in).nextLine();
		}
	}

	@GetMapping("/label")
	String label() {
		return this.label;
	}

}
