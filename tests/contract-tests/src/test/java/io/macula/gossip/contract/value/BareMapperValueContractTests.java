package io.macula.gossip.contract.value;

import com.fasterxml.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs {@link AbstractValueContract} with an unconfigured mapper bean of the
 * application's own.
 */
class BareMapperValueContractTests extends AbstractValueContract {

	BareMapperValueContractTests() {
		super(JACKSON_2 ? ObjectMapper.class : JsonMapper.class);
	}

}
