// A native addon of Node.js, whose export is the number 42.

int napi_create_int32(void *environment, int value, void **result);

void *napi_register_module_v1(void *environment, void *exports) {
  napi_create_int32(environment, 42, &exports);
  return exports;
}
