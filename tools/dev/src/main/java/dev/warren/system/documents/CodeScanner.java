package dev.warren.system.documents;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Finds the error codes in the source, each with its message or Javadoc. A code is the start of a message, an argument
 * of one of the {@link #REPORTERS}, or a constant of one of the {@link #CODE_TYPES}.
 */
final class CodeScanner extends TreePathScanner<@Nullable Void, @Nullable Void> {

    /** Constructors and methods that take a code, followed by its message. */
    private static final Set<String> REPORTERS = Set.of(
            "Blocks.notice",
            "LocalException",
            "Looking.until",
            "PrivateFile.readJson",
            "Problem",
            "Problem.of",
            "ProblemException",
            "add",
            "findings.add",
            "it.add",
            "loss",
            "problem",
            "refuse",
            "refused",
            "super");

    /** Types whose constants are codes, as the file's name and the type's. */
    private static final Set<String> CODE_TYPES =
            Set.of("Codes.Codes", "Feed.CutOff", "Gap.Cause", "RefusedException.Reason", "RequestException.Reason");

    /** Classes whose string constants other files report as codes. */
    private static final Set<String> CODE_HOLDERS = Set.of("Codes", "Findings");

    private static final Pattern CODE = Pattern.compile("[A-Z]{3,}(_[A-Z0-9]+)*|[A-Z]{2}(_[A-Z0-9]+)+");
    private static final Pattern MAY_HAVE_CODE = Pattern.compile("[A-Z]{2}(\"|: )|enum |(Codes|Findings)\\.");

    /** One place that reports a code. */
    record Occurrence(String code, String text, Path file) {}

    private final Trees trees;
    private final Path file;
    private final Map<String, ExpressionTree> constants = new HashMap<>();
    private final MessageText messages = new MessageText(constants);
    private final List<Occurrence> found = new ArrayList<>();

    private CodeScanner(Trees trees, Path file) {
        this.trees = trees;
        this.file = file;
    }

    /** Parses the files without compiling them, and returns the occurrences in the order of the files. */
    static List<Occurrence> in(List<Path> files) throws IOException {
        var candidates = new ArrayList<Path>();
        for (Path file : files) {
            if (MAY_HAVE_CODE.matcher(Files.readString(file)).find()) {
                candidates.add(file);
            }
        }
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var task = (JavacTask) compiler.getTask(
                    null, manager, null, List.of("-proc:none"), null, manager.getJavaFileObjectsFromPaths(candidates));
            var found = new ArrayList<Occurrence>();
            for (CompilationUnitTree unit : task.parse()) {
                var scanner = new CodeScanner(Trees.instance(task), manager.asPath(unit.getSourceFile()));
                scanner.scan(unit, null);
                found.addAll(scanner.found);
            }
            return found;
        }
    }

    @Override
    public @Nullable Void visitClass(ClassTree type, @Nullable Void unused) {
        String name = file.getFileName().toString().replace("java", type.getSimpleName());
        for (Tree member : type.getMembers()) {
            if (member instanceof VariableTree field
                    && field.getInitializer() != null
                    && field.getModifiers().getFlags().contains(Modifier.STATIC)) {
                constants.put(field.getName().toString(), field.getInitializer());
                if (CODE_TYPES.contains(name)) {
                    found.add(new Occurrence(field.getName().toString(), explanation(field), file));
                }
            }
        }
        return super.visitClass(type, unused);
    }

    private String explanation(VariableTree constant) {
        String javadoc = trees.getDocComment(new TreePath(getCurrentPath(), constant));
        if (javadoc != null) {
            return javadoc.replaceAll("\\s+", " ")
                    .replaceAll("\\{@(?:code|link) ([^}]*)}", "`$1`")
                    .replace('#', '.')
                    .strip();
        }
        return constant.getInitializer() instanceof NewClassTree created
                        && !created.getArguments().isEmpty()
                ? messages.of(created.getArguments().getFirst())
                : MessageText.UNKNOWN;
    }

    @Override
    public @Nullable Void visitLiteral(LiteralTree literal, @Nullable Void unused) {
        if (literal.getValue() instanceof String text && text.contains(": ")) {
            String code = text.substring(0, text.indexOf(": "));
            if (CODE.matcher(code).matches()) {
                TreePath message = getCurrentPath();
                while (MessageText.extendsText(message.getParentPath().getLeaf())) {
                    message = message.getParentPath();
                }
                String whole = messages.of(message.getLeaf());
                // A bare prefix or a regular expression only recognizes the code in a log.
                if (whole.startsWith(code + ": ") && !whole.contains("\\")) {
                    found.add(new Occurrence(code, whole.substring(code.length() + 2), file));
                }
            }
        }
        return null;
    }

    @Override
    public @Nullable Void visitNewClass(NewClassTree created, @Nullable Void unused) {
        called(created.getIdentifier(), created.getArguments());
        return super.visitNewClass(created, unused);
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        called(call.getMethodSelect(), call.getArguments());
        return super.visitMethodInvocation(call, unused);
    }

    private void called(ExpressionTree callee, List<? extends ExpressionTree> arguments) {
        if (arguments.size() < 2 || !REPORTERS.contains(callee.toString())) {
            return;
        }
        for (int at = 0; at < arguments.size(); at++) {
            ExpressionTree argument = arguments.get(at);
            String code = argument instanceof MemberSelectTree constant
                            && CODE_HOLDERS.contains(constant.getExpression().toString())
                    ? constant.getIdentifier().toString()
                    : messages.of(argument);
            if (CODE.matcher(code).matches()) {
                String text = at + 1 < arguments.size() ? messages.of(arguments.get(at + 1)) : MessageText.UNKNOWN;
                found.add(new Occurrence(code, text, file));
            }
        }
    }
}
