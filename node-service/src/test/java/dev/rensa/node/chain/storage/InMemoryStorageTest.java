package dev.rensa.node.chain.storage;

import dev.rensa.node.chain.StorageContract;

class InMemoryStorageTest extends StorageContract {

    @Override
    protected ChainStorage open() {
        return new InMemoryStorage();
    }
}
