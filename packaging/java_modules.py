"""The parts of the JDK that the archives include."""

# All of Java SE and the compiler are for users' locks. The compiler reads jars through jdk.zipfs, and sources in GBK
# through jdk.charsets. The server reports its open files through jdk.management.
JAVA_MODULES = "java.se,jdk.charsets,jdk.compiler,jdk.httpserver,jdk.management,jdk.net,jdk.unsupported,jdk.zipfs"
# Lockstep starts the compiler through `java`, and only `javac --release` reads ct.sym.
UNUSED_JAVA_FILES = "/jdk.compiler/bin/*,/jdk.compiler/lib/ct.sym,/java.rmi/bin/*,/java.scripting/bin/*"
