package io.macula.gossip.contract.value;

import com.fasterxml.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * The value contract with an application's own mapper bean, which has no settings.
 */
class BareMapperValueContractTests extends AbstractValueContract {

	BareMapperValueContractTests() {
		super(JACKSON_2 ? ObjectMapper.class : JsonMapper.class);
	}

}
