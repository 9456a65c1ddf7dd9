package io.macula.gossip.contract.value;

import com.fasterxml.jackson.databind.ObjectMapper;
import org.junit.jupiter.api.Tag;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs {@link AbstractValueContract} in an application that defines its own Jackson
 * mapper bean with default settings.
 */
@Tag("slow")
class BareMapperValueContractIT extends AbstractValueContract {

	BareMapperValueContractIT() {
		super(JACKSON_2 ? ObjectMapper.class : JsonMapper.class);
	}

}
