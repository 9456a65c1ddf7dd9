package io.macula.gossip.contract.value;

import com.fasterxml.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs {@link AbstractValueContract} in an application that defines its own Jackson
 * mapper bean with default settings.
 */
class BareMapperValueContractTests extends AbstractValueContract {

	BareMapperValueContractTests() {
		super(JACKSON_2 ? ObjectMapper.class : JsonMapper.class);
	}

}
