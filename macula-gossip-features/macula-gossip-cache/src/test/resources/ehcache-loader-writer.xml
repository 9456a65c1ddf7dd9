<?xml version="1.0" encoding="UTF-8"?>
<config xmlns="http://www.ehcache.org/v3" xmlns:jsr107="http://www.ehcache.org/v3/jsr107">
	<service>
		<jsr107:defaults default-template="table"/>
	</service>
	<cache-template name="table">
		<loader-writer>
			<class>io.macula.gossip.contract.cache.SideEffects$Table</class>
		</loader-writer>
		<heap>1000</heap>
	</cache-template>
</config>
