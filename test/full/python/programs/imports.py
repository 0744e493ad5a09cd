import sysconfig
import zoneinfo

print(sysconfig.get_config_var('VERSION'), zoneinfo.TZPATH[0])
try:
    import ctypes
except ImportError as error:
    print(type(error).__name__)
