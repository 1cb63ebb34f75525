import com.sun.source.tree.*;
import com.sun.source.util.*;
import java.io.*;
import java.net.*;
import java.nio.charset.*;
import java.nio.file.*;
import java.util.*;
import javax.lang.model.element.Modifier;
import javax.tools.*;

/**
 * Lists the classes in a user's sources, then compiles the file that Lockstep selects. It runs none of the user's code.
 * Both steps share one JVM, because starting the compiler costs more than compiling. The source launcher takes a single
 * file, hence the nested classes. The formats are described in app/grade/adapt/README.md.
 *
 * <p>Arguments: the work folder, this file's folder, the class path.
 */
public final class Prepare {
  static final int NO_REDIRECT = 3;
  static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();
  static final StandardJavaFileManager FILES = COMPILER.getStandardFileManager(null, null, StandardCharsets.UTF_8);
  static final List<Source> SOURCES = new ArrayList<>();
  static final Map<Path, Source> BY_PATH = new HashMap<>();
  static final Map<String, List<Source>> BY_CLASS = new HashMap<>();
  static final BufferedReader INPUT = new BufferedReader(new InputStreamReader(System.in));
  static Path work;

  public static void main(String[] args) throws IOException {
    System.setErr(new PrintStream(new FileOutputStream(FileDescriptor.err), true, "UTF-8"));
    work = Paths.get(args[0]);
    for (String input : Files.readAllLines(work.resolve("inputs"))) {
      include(load(Paths.get(input)));
    }
    StringBuilder inventory = new StringBuilder();
    for (int i = 0; i < SOURCES.size(); i++) {
      SOURCES.get(i).findDependencies();
      Files.writeString(work.resolve("source-" + i), SOURCES.get(i).original);
      inventory.append(SOURCES.get(i).describe());
    }
    Files.writeString(work.resolve("inventory"), inventory);
    System.out.println("inspected");

    String request = INPUT.readLine();
    if (request == null) {
      return;
    }
    Set<Source> selected = new LinkedHashSet<>();
    for (String index : request.split(" ")) {
      selected.add(SOURCES.get(Integer.parseInt(index)));
    }
    Compilation compilation = new Compilation(selected);
    boolean compiled = compilation.run(work.resolve("classes"), args[2]);
    Files.write(work.resolve("repairs"), compilation.repairs);
    if (!compiled) {
      System.exit(1);
    }
    Library library = new Library(args[2]);
    Path runner = work.resolve("runner");
    if (!compileRunner(Paths.get(args[1]), runner, args[2]) || !library.fitsParserIn(runner)) {
      Files.writeString(work.resolve("client-jar"), library.clientJar());
      System.exit(NO_REDIRECT);
    }
    library.routeLogger(runner);
    routeWaits(selected, args[2]);
    System.exit(0);
  }

  /**
   * Compiles again with the calls of lockstep.Waits. A line in which they do not compile stays as it is, and is listed
   * in the file "unrouted". If the error is elsewhere, the plain classes stay.
   */
  static void routeWaits(Set<Source> sources, String classPath) throws IOException {
    String path = String.join(File.pathSeparator, work + "/runner", work + "/classes", classPath);
    Map<Source, String> plain = new HashMap<>();
    sources.forEach(source -> plain.put(source, source.text.toString()));
    Set<String> unrouted = new TreeSet<>();
    for (boolean retries = true; retries;) {
      boolean changed = false;
      for (Source source : sources) {
        source.text.replace(0, source.text.length(), plain.get(source));
        changed |= new WaitRouter(source, unrouted).rewrite();
      }
      DiagnosticCollector<JavaFileObject> errors = new DiagnosticCollector<>();
      if (changed) {
        COMPILER.getTask(null, FILES, errors, options(work.resolve("classes"), path), null, sources).call();
      }
      retries = false;
      for (Diagnostic<? extends JavaFileObject> error : errors.getDiagnostics()) {
        if (error.getKind() == Diagnostic.Kind.ERROR && error.getSource() instanceof Source) {
          retries |= unrouted.add(((Source) error.getSource()).placeOf(error.getLineNumber()));
        }
      }
    }
    Files.write(work.resolve("unrouted"), unrouted);
  }

  /** Finds the usual timed waits and clock readings by their names. */
  static final class WaitRouter extends TreeScanner<Void, Void> {
    final Source source;
    final CompilationUnitTree unit;
    final SourcePositions positions;
    final TreeMap<Long, String> insertions = new TreeMap<>(Comparator.reverseOrder());
    final Set<String> unrouted;

    WaitRouter(Source source, Set<String> unrouted) throws IOException {
      this.unrouted = unrouted;
      JavacTask task = (JavacTask) COMPILER.getTask(null, FILES, null, List.of("-proc:none"), null, List.of(source));
      this.source = source;
      unit = task.parse().iterator().next();
      positions = Trees.instance(task).getSourcePositions();
    }

    boolean rewrite() {
      scan(unit, null);
      insertions.forEach((at, code) -> source.text.insert(at.intValue(), code));
      return !insertions.isEmpty();
    }

    long lineOf(long position) {
      return unit.getLineMap().getLineNumber(position);
    }

    /** Wraps a part of the call, from `first` to `last`. */
    void wrap(Tree call, Tree first, Tree last, String before, String after) {
      long lastLine = lineOf(positions.getEndPosition(unit, call));
      for (long line = lineOf(positions.getStartPosition(unit, call)); line <= lastLine; line++) {
        if (unrouted.contains(source.placeOf(line))) {
          return;
        }
      }
      insertions.merge(positions.getStartPosition(unit, first), "lockstep.Waits." + before, String::concat);
      insertions.merge(positions.getEndPosition(unit, last), after, (outer, inner) -> inner + outer);
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
      String callee = call.getMethodSelect().toString();
      String name = simpleName(callee);
      List<? extends Tree> arguments = call.getArguments();
      if (callee.matches("System\\.(nanoTime|currentTimeMillis)")) {
        wrap(call, call, call, name + "(", ")");
      } else if (callee.matches("(java\\.time\\.)?(Instant|LocalTime|(Local|Zoned|Offset)DateTime)\\.now")) {
        wrap(call, call, call, "now(", ")");
      } else if (arguments.size() == 1 && (name.equals("wait") || callee.matches(".*(Thread|MILLISECONDS)\\.sleep"))) {
        wrap(call, arguments.get(0), arguments.get(0), "millis(", ")");
      } else if (arguments.size() == 2 && callee.matches("(?!this\\.\\w+$).+\\.(await|tryAcquire|poll|acquire)")
          && arguments.get(1).toString().matches(".*(SECONDS|MINUTES|HOURS|[uU]nit|UNIT)")) {
        wrap(call, arguments.get(0), arguments.get(1), "amount(" + name.equals("acquire") + ", ",
            "), lockstep.Waits.unit()");
      }
      return super.visitMethodInvocation(call, unused);
    }

    @Override
    public Void visitNewClass(NewClassTree call, Void unused) {
      if (call.toString().matches("new (java\\.util\\.)?Date\\(\\)")) {
        wrap(call, call, call, "now(", ")");
      }
      return super.visitNewClass(call, unused);
    }
  }

  static List<String> options(Path output, String classPath) throws IOException {
    // Inline concatenation saves each client the start-up of invokedynamic.
    return new ArrayList<>(List.of("-proc:none", "-nowarn", "-XDstringConcat=inline", "-cp", classPath, "-d",
        Files.createDirectories(output).toString()));
  }

  /** Fails if the ZooKeeper library lacks the methods that the redirect overrides. */
  static boolean compileRunner(Path folder, Path output, String classPath) throws IOException {
    List<String> options = options(output, classPath);
    options.addAll(List.of("-sourcepath", "", "-Xmaxerrs", "1"));
    return COMPILER.getTask(null, FILES, null, options, null,
        FILES.getJavaFileObjects(folder.resolve("runner").toFile().listFiles())).call();
  }

  /** ZooKeeper's client on the class path. Its classes are inspected, but not initialized. */
  static final class Library {
    static final String PARSER = "org.apache.zookeeper.client.ConnectStringParser";
    static final String CONNECTION = "org/apache/zookeeper/ClientCnxn.class";

    final String classPath;

    Library(String classPath) {
      this.classPath = classPath;
    }

    static URLClassLoader loaderOf(String classPath) throws IOException {
      List<URL> places = new ArrayList<>();
      for (String entry : classPath.split(File.pathSeparator)) {
        places.add(new File(entry).toURI().toURL());
      }
      return new URLClassLoader(places.toArray(new URL[0]), ClassLoader.getPlatformClassLoader());
    }

    /** The first entry that has one of the classes that the runner replaces or extends. */
    String clientJar() throws IOException {
      for (String entry : classPath.split(File.pathSeparator)) {
        try (URLClassLoader loader = loaderOf(entry)) {
          if (loader.findResource(PARSER.replace('.', '/') + ".class") != null
              || loader.findResource("org/apache/zookeeper/ClientCnxnSocketNIO.class") != null) {
            return entry;
          }
        }
      }
      return classPath;
    }

    /** Whether the runner's ConnectStringParser has every public member of the one that it replaces. */
    boolean fitsParserIn(Path runner) throws IOException {
      try {
        return parserMembers(runner + File.pathSeparator + classPath).containsAll(parserMembers(classPath));
      } catch (ClassNotFoundException | LinkageError e) {
        return false;
      }
    }

    static Set<String> parserMembers(String classPath) throws IOException, ClassNotFoundException {
      Set<String> members = new HashSet<>();
      try (URLClassLoader loader = loaderOf(classPath)) {
        Class<?> parser = loader.loadClass(PARSER);
        Arrays.stream(parser.getConstructors()).forEach(constructor -> members.add(constructor.toString()));
        Arrays.stream(parser.getMethods()).forEach(method -> members.add(method.toString()));
      }
      return members;
    }

    /** Writes a copy of ClientCnxn that gets its logger from lockstep.WatcherErrors. */
    void routeLogger(Path runner) throws IOException {
      try (URLClassLoader loader = loaderOf(classPath); InputStream original = loader.getResourceAsStream(CONNECTION)) {
        String bytes = new String(original.readAllBytes(), StandardCharsets.ISO_8859_1);
        String routed = bytes.replace(constant("org/slf4j/LoggerFactory"), constant("lockstep/WatcherErrors"));
        Files.writeString(runner.resolve(CONNECTION), routed, StandardCharsets.ISO_8859_1);
      }
    }

    /** A short ASCII name as an entry of a class file's constant pool: its tag, its length and its bytes. */
    static String constant(String name) {
      return "\1\0" + (char) name.length() + name;
    }
  }

  static Source load(Path path) throws IOException {
    Source source = BY_PATH.get(path);
    if (source == null) {
      source = new Source(path);
      BY_PATH.put(path, source);
    }
    return source;
  }

  static void include(Source source) {
    if (SOURCES.contains(source)) {
      return;
    }
    SOURCES.add(source);
    for (Tree type : source.unit.getTypeDecls()) {
      if (type instanceof ClassTree) {
        BY_CLASS.computeIfAbsent(source.prefix + ((ClassTree) type).getSimpleName(), name -> new ArrayList<>())
            .add(source);
      }
    }
  }

  /** Asks Lockstep for the file's text, which it writes as UTF-8. */
  static String textOf(Path path) throws IOException {
    Files.writeString(work.resolve("wanted"), path.toString());
    System.out.println("decode");
    INPUT.readLine();
    return new String(Files.readAllBytes(work.resolve("decoded")), StandardCharsets.UTF_8);
  }

  /** Without the package and the type arguments. */
  static String simpleName(Object type) {
    String name = String.valueOf(type).replaceAll("<.*>|@\\S+|\\s", "");
    return name.substring(name.lastIndexOf('.') + 1);
  }

  static AnnotationTree annotation(ModifiersTree modifiers, String... names) {
    for (AnnotationTree annotation : modifiers.getAnnotations()) {
      if (Arrays.asList(names).contains(simpleName(annotation.getAnnotationType()))) {
        return annotation;
      }
    }
    return null;
  }

  /** A source file in memory. Edits keep every line's number, and never reach the disk. */
  static final class Source extends SimpleJavaFileObject {
    final Path path;
    final String original;
    final StringBuilder text;
    final CompilationUnitTree unit;
    final SourcePositions positions;
    final String prefix;
    final boolean broken;
    final Set<Source> dependencies = new LinkedHashSet<>();
    boolean hasImports;

    Source(Path path) throws IOException {
      super(path.toUri(), Kind.SOURCE);
      this.path = path;
      original = textOf(path).replace("\r\n", "\n").replace('\r', '\n');
      text = new StringBuilder(original);
      DiagnosticCollector<JavaFileObject> errors = new DiagnosticCollector<>();
      JavacTask task = (JavacTask) COMPILER.getTask(null, FILES, errors, List.of("-proc:none"), null, List.of(this));
      unit = task.parse().iterator().next();
      positions = Trees.instance(task).getSourcePositions();
      prefix = unit.getPackageName() == null ? "" : unit.getPackageName() + ".";
      broken = errors.getDiagnostics().stream().anyMatch(error -> error.getKind() == Diagnostic.Kind.ERROR);
      hasImports = !unit.getImports().isEmpty();
    }

    @Override
    public CharSequence getCharContent(boolean ignoreErrors) {
      return text.toString();
    }

    /** A public class may be saved under any name. */
    @Override
    public boolean isNameCompatible(String name, Kind kind) {
      return kind == Kind.SOURCE && !name.endsWith("-info");
    }

    String placeOf(long line) {
      return path.getFileName() + ":" + line;
    }

    /** The folder of the unnamed package, if the folders match the package. */
    Path root() {
      Path folder = path.getParent();
      if (!prefix.isEmpty() && folder.endsWith(prefix.replace('.', '/'))) {
        for (int i = prefix.split("\\.").length; i > 0; i--) {
          folder = folder.getParent();
        }
      }
      return folder;
    }

    void findDependencies() throws IOException {
      Set<String> names = new TreeSet<>();
      Set<String> qualified = new TreeSet<>();
      new TreeScanner<Void, Void>() {
        @Override
        public Void visitIdentifier(IdentifierTree tree, Void unused) {
          names.add(tree.toString());
          return null;
        }

        @Override
        public Void visitMemberSelect(MemberSelectTree tree, Void unused) {
          qualified.add(tree.toString());
          return super.visitMemberSelect(tree, unused);
        }
      }.scan(unit, null);
      List<String> prefixes = new ArrayList<>(List.of(prefix));
      for (ImportTree line : unit.getImports()) {
        String name = line.getQualifiedIdentifier().toString();
        names.remove(simpleName(name));
        if (name.endsWith("*")) {
          prefixes.add(name.substring(0, name.length() - 1));
        }
      }
      for (String name : names) {
        prefixes.forEach(start -> qualified.add(start + name));
      }
      for (String name : qualified) {
        Source found = name.matches("[\\p{L}\\w.$]+") ? locate(name) : null;
        if (found != null) {
          include(found);
          dependencies.add(found);
        }
      }
    }

    Source locate(String name) throws IOException {
      List<Source> known = BY_CLASS.getOrDefault(name, List.of());
      if (known.contains(this)) {
        return this;
      }
      String file = simpleName(name) + ".java";
      for (Path place : List.of(root().resolve(name.replace('.', '/') + ".java"), path.resolveSibling(file))) {
        if (Files.isRegularFile(place) && name.equals(load(place).prefix + simpleName(name))) {
          return load(place);
        }
      }
      return known.isEmpty() ? null : known.get(0);
    }

    String describe() {
      StringBuilder lines = new StringBuilder("file\t" + path + "\t" + root() + "\t" + (broken ? "broken" : "") + "\t");
      dependencies.forEach(other -> lines.append(SOURCES.indexOf(other)).append(' '));
      lines.append('\n');
      unit.getImports().forEach(line -> lines.append("import\t" + line.getQualifiedIdentifier() + "\n"));
      for (Tree type : unit.getTypeDecls()) {
        if (type instanceof ClassTree) {
          describe((ClassTree) type, prefix, lines);
        }
      }
      return lines.toString();
    }

    void describe(ClassTree type, String outer, StringBuilder lines) {
      Set<Modifier> flags = type.getModifiers().getFlags();
      boolean inner = outer.endsWith("$") && (!flags.contains(Modifier.STATIC) || flags.contains(Modifier.PRIVATE));
      boolean concrete = type.getKind() != Tree.Kind.INTERFACE && type.getKind() != Tree.Kind.ENUM && !inner;
      String name = outer + type.getSimpleName();
      boolean settings = name.matches(".*(Config|Conf|Configuration|Options|Properties|Props|Settings)");
      lines.append("class\t" + name + "\t" + (concrete ? flags(type.getModifiers()) : "abstract"));
      boolean bean = annotation(type.getModifiers(), "Component", "Service", "Repository", "Configuration") != null
          && !String.valueOf(annotation(type.getModifiers(), "Scope")).matches("(?i).*(prototype|request).*");
      lines.append(bean ? " bean" : "");
      lines.append(type.getKind() == Tree.Kind.INTERFACE ? " interface\t" : settings ? " settings\t" : "\t");
      lines.append(type.getExtendsClause() == null ? "" : simpleName(type.getExtendsClause()));
      type.getImplementsClause().forEach(base -> lines.append(' ').append(simpleName(base)));
      lines.append('\n');
      boolean hasConstructor = false;
      for (Tree member : type.getMembers()) {
        if (member instanceof MethodTree) {
          hasConstructor |= ((MethodTree) member).getReturnType() == null;
          describe((MethodTree) member, lines);
        } else if (member instanceof VariableTree) {
          VariableTree field = (VariableTree) member;
          boolean unset = settings && field.getInitializer() == null
              && Collections.disjoint(field.getModifiers().getFlags(), List.of(Modifier.STATIC, Modifier.FINAL));
          if (unset || annotation(field.getModifiers(), "Autowired", "Resource", "Inject", "Value") != null) {
            lines.append("field\t" + simpleName(field.getType()) + " " + field.getName() + "\n");
          }
        }
      }
      lines.append("method\t<fields>\tprivate\t\t");
      type.getMembers().stream().filter(member -> member instanceof VariableTree || member instanceof BlockTree)
          .forEach(member -> describeCalls(member, lines));
      lines.append('\n');
      if (!hasConstructor) {
        lines.append("method\t<init>\t\t\t\n");
      }
      for (Tree member : type.getMembers()) {
        if (member instanceof ClassTree) {
          describe((ClassTree) member, name + "$", lines);
        }
      }
    }

    void describe(MethodTree method, StringBuilder lines) {
      lines.append("method\t" + method.getName() + "\t" + flags(method.getModifiers()));
      lines.append(annotation(method.getModifiers(), "PostConstruct") == null ? "\t" : " setup\t");
      lines.append(method.getReturnType() == null ? "" : simpleName(method.getReturnType())).append('\t');
      describeCalls(method.getBody(), lines);
      method.getParameters().forEach(one -> lines.append("\t" + simpleName(one.getType()) + " " + one.getName()));
      lines.append('\n');
    }

    static void describeCalls(Tree code, StringBuilder lines) {
      new TreeScanner<Void, Void>() {
        @Override
        public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
          Tree callee = call.getMethodSelect();
          boolean own = callee instanceof IdentifierTree || callee.toString().matches("(this|super)\\.\\w+");
          lines.append(own ? "" : ".").append(callee instanceof MemberSelectTree
              ? ((MemberSelectTree) callee).getIdentifier() : simpleName(callee)).append(' ');
          return super.visitMethodInvocation(call, unused);
        }
      }.scan(code, null);
    }

    static String flags(ModifiersTree modifiers) {
      return modifiers.getFlags().toString().replaceAll("[\\[\\],]", "");
    }

    /** Writes out what Lombok would generate for @Slf4j and @SneakyThrows. */
    void expandLombok() {
      TreeMap<Integer, String> insertions = new TreeMap<>(Comparator.reverseOrder());
      new TreeScanner<Void, Void>() {
        @Override
        public Void visitClass(ClassTree type, Void unused) {
          if (annotation(type.getModifiers(), "Slf4j") != null) {
            // Declared first if possible, so that static initializers can use it.
            boolean first = type.getKind() == Tree.Kind.CLASS && !type.getMembers().isEmpty();
            long at = first ? positions.getStartPosition(unit, type.getMembers().get(0))
                : positions.getEndPosition(unit, type) - 1;
            insertions.put((int) at, "; private static final org.slf4j.Logger log = org.slf4j.LoggerFactory.getLogger("
                + type.getSimpleName() + ".class);");
          }
          return super.visitClass(type, unused);
        }

        @Override
        public Void visitMethod(MethodTree method, Void unused) {
          if (annotation(method.getModifiers(), "SneakyThrows") != null && method.getBody() != null) {
            insertions.put((int) positions.getStartPosition(unit, method.getBody()) + 1, "try {");
            insertions.merge((int) positions.getEndPosition(unit, method.getBody()) - 1, "} catch (Throwable thrown$) {"
                + " throw new Object() { <T extends Throwable> T rethrow(Throwable t$) throws T { throw (T) t$; } }"
                + ".<RuntimeException>rethrow(thrown$); }", String::concat);
          }
          return super.visitMethod(method, unused);
        }
      }.scan(unit, null);
      insertions.forEach((at, code) -> text.insert(at, code));
    }
  }

  /** An import or an annotation, which can be removed if its library is missing. */
  static final class Removable {
    Source source;
    int start;
    int end;
    int nameEnd;
    String name;
    boolean isImport;
  }

  /** Compiles, and retries after the repairs that code copied from a tutorial or a larger project needs. */
  static final class Compilation {
    static final String USUAL_IMPORTS = ("java.io java.util java.util.concurrent java.util.concurrent.atomic"
        + " java.util.concurrent.locks org.slf4j org.apache.zookeeper org.apache.zookeeper.data org.apache.curator"
        + " org.apache.curator.retry org.apache.curator.framework org.apache.curator.framework.recipes.locks")
        .replaceAll("(\\S+)", "import $1.*;");

    final Set<Source> sources;
    final Set<String> repairs = new LinkedHashSet<>();
    final List<Removable> removed = new ArrayList<>();

    Compilation(Set<Source> sources) {
      this.sources = sources;
    }

    boolean run(Path output, String classPath) throws IOException {
      List<String> options = options(output, classPath);
      options.addAll(List.of("-Xmaxerrs", "1000", "-sourcepath", sources.iterator().next().root().toString()));
      sources.stream().filter(source -> !source.broken).forEach(Source::expandLombok);
      while (true) {
        DiagnosticCollector<JavaFileObject> collector = new DiagnosticCollector<>();
        JavacTask task = (JavacTask) COMPILER.getTask(null, FILES, collector, options, null, sources);
        List<Removable> removables = new ArrayList<>();
        Map<Source, Integer> importPlaces = new HashMap<>();
        SourcePositions positions = Trees.instance(task).getSourcePositions();
        for (CompilationUnitTree unit : task.parse()) {
          Source source = BY_PATH.get(Paths.get(unit.getSourceFile().toUri()));
          findRemovables(source, unit, positions, removables);
          Tree header = unit.getPackage();
          importPlaces.put(source, header == null ? 0 : (int) positions.getEndPosition(unit, header));
        }
        if (sources.stream().noneMatch(source -> source.broken)) {
          task.generate();
        }
        List<Diagnostic<? extends JavaFileObject>> errors = new ArrayList<>(collector.getDiagnostics());
        errors.removeIf(error -> error.getKind() != Diagnostic.Kind.ERROR);
        if (errors.isEmpty()) {
          return true;
        }
        if (!remove(errors, removables) && !addImports(errors, importPlaces)) {
          report(errors);
          return false;
        }
      }
    }

    static void findRemovables(Source source, CompilationUnitTree unit, SourcePositions positions,
        List<Removable> all) {
      new TreeScanner<Void, Void>() {
        @Override
        public Void visitImport(ImportTree tree, Void unused) {
          return add(tree, tree.getQualifiedIdentifier());
        }

        @Override
        public Void visitAnnotation(AnnotationTree tree, Void unused) {
          return add(tree, tree.getAnnotationType());
        }

        Void add(Tree tree, Tree name) {
          Removable one = new Removable();
          one.source = source;
          one.start = (int) positions.getStartPosition(unit, tree);
          one.end = (int) positions.getEndPosition(unit, tree);
          one.nameEnd = (int) positions.getEndPosition(unit, name);
          one.name = name.toString();
          one.isImport = tree instanceof ImportTree;
          all.add(one);
          return null;
        }
      }.scan(unit, null);
    }

    static boolean unresolved(Diagnostic<?> error) {
      return error.getCode().matches("compiler.err.(cant.resolve.*|doesnt.exist|package.not.visible)");
    }

    boolean remove(List<Diagnostic<? extends JavaFileObject>> errors, List<Removable> removables) {
      removables.removeIf(one -> errors.stream().noneMatch(error -> unresolved(error) && error.getSource() == one.source
          && error.getPosition() >= one.start && error.getPosition() < one.nameEnd));
      for (Removable one : removables) {
        for (int i = one.start; i < one.end; i++) {
          one.source.text.setCharAt(i, one.source.text.charAt(i) == '\n' ? '\n' : ' ');
        }
        if (!one.isImport && !simpleName(one.name).matches("Slf4j|SneakyThrows")) {
          repairs.add("annotation\t@" + one.name);
        }
      }
      return removed.addAll(removables);
    }

    boolean addImports(List<Diagnostic<? extends JavaFileObject>> errors, Map<Source, Integer> places) {
      for (Diagnostic<? extends JavaFileObject> error : errors) {
        if (unresolved(error) && places.containsKey(error.getSource()) && !((Source) error.getSource()).hasImports) {
          Source source = (Source) error.getSource();
          source.text.insert(places.get(source), USUAL_IMPORTS);
          source.hasImports = true;
          repairs.add("imports\t" + source.path.getFileName());
          return true;
        }
      }
      return false;
    }

    void report(List<Diagnostic<? extends JavaFileObject>> errors) {
      for (Diagnostic<? extends JavaFileObject> error : errors) {
        for (Removable one : removed) {
          if (one.isImport && explains(one, error)) {
            repairs.add("missing\t" + one.name);
          }
        }
      }
      // The compiler stops before the method bodies if a signature has an error, so look for the other imports' uses.
      if (repairs.stream().anyMatch(repair -> repair.startsWith("missing"))) {
        removed.stream().filter(one -> one.isImport && !one.name.startsWith("lombok.") && isUsed(one))
            .forEach(one -> repairs.add("missing\t" + one.name));
      }
      for (Diagnostic<? extends JavaFileObject> error : errors.subList(0, Math.min(errors.size(), 5))) {
        JavaFileObject file = error.getSource();
        String place = file == null ? "" : nameOf(file) + ":" + error.getLineNumber() + ": ";
        System.err.println(place + explain(error));
        if (file instanceof Source && error.getLineNumber() > 0) {
          ((Source) file).original.lines().skip(error.getLineNumber() - 1).limit(1).forEach(System.err::println);
        }
      }
    }

    static String nameOf(JavaFileObject file) {
      return (file instanceof Source ? ((Source) file).path.toString() : file.getName()).replace(File.separatorChar, '/');
    }

    /** The compiler prints only the code of a full-width character, which a Chinese input method types by mistake. */
    static String explain(Diagnostic<? extends JavaFileObject> error) {
      if (error.getCode().equals("compiler.err.illegal.char") && error.getSource() instanceof Source) {
        char typed = ((Source) error.getSource()).text.charAt((int) error.getPosition());
        if (typed >= '\uFF01' && typed <= '\uFF5E') {
          return "lockstep-full-width " + (char) (typed - '\uFF01' + '!') + typed; // Lockstep translates this.
        }
      }
      return error.getMessage(null);
    }

    static boolean isUsed(Removable missing) {
      String code = missing.source.text.toString().replaceAll("(?s)/\\*.*?\\*/|//[^\n]*", "");
      return Arrays.asList(code.split("\\W+")).contains(simpleName(missing.name));
    }

    static boolean explains(Removable missing, Diagnostic<? extends JavaFileObject> error) {
      String name = simpleName(missing.name);
      if (missing.name.startsWith("lombok.")) { // Other files call the methods that it would generate.
        return !name.matches("Slf4j|SneakyThrows") && (unresolved(error) || error.getCode().contains("cant.apply"));
      }
      if (!unresolved(error) || error.getSource() != missing.source || error.getStartPosition() < 0) {
        return false;
      }
      String code = missing.source.text.substring((int) error.getStartPosition(), (int) error.getEndPosition());
      return name.equals("*") ? code.matches("[A-Z].*") : code.equals(name) || code.startsWith(name + ".");
    }
  }
}
