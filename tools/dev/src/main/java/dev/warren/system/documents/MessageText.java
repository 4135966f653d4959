package dev.warren.system.documents;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns a string expression of the source into text, with an ellipsis for each value that only a run provides. */
final class MessageText {

    static final String UNKNOWN = "…";

    private static final Pattern PLACEHOLDER = Pattern.compile("%[,.\\d$]*[sdf]|\\{}");

    private final Map<String, ExpressionTree> constants;

    /** @param constants the initializers of the file's constants, by name */
    MessageText(Map<String, ExpressionTree> constants) {
        this.constants = constants;
    }

    /** Returns whether the tree only concatenates or formats the text of one of its children. */
    static boolean extendsText(Tree tree) {
        return tree.getKind() == Tree.Kind.PLUS
                || tree instanceof ParenthesizedTree
                || isFormatted(tree)
                || (tree instanceof MethodInvocationTree call && isFormatted(call.getMethodSelect()));
    }

    String of(Tree expression) {
        return filled(template(expression), List.of())
                .replace("%n", " ")
                .replace("%%", "%")
                .replaceAll("\\s+", " ")
                .replaceAll("…( ?…)+", UNKNOWN)
                .strip();
    }

    private String template(Tree expression) {
        return switch (expression) {
            case LiteralTree literal -> String.valueOf(literal.getValue());
            case ParenthesizedTree inner -> template(inner.getExpression());
            case BinaryTree sum
            when sum.getKind() == Tree.Kind.PLUS && sum.getRightOperand().getKind() != Tree.Kind.INT_LITERAL ->
                template(sum.getLeftOperand()) + template(sum.getRightOperand());
            case MethodInvocationTree call
            when call.getMethodSelect() instanceof MemberSelectTree method && isFormatted(method) ->
                filled(template(method.getExpression()), call.getArguments());
            case IdentifierTree name -> {
                ExpressionTree value = constants.get(name.toString());
                yield value == null ? UNKNOWN : template(value);
            }
            default -> UNKNOWN;
        };
    }

    private String filled(String template, List<? extends ExpressionTree> arguments) {
        var values = arguments.iterator();
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(it -> values.hasNext() && !it.group().contains("$")
                        ? Matcher.quoteReplacement(template(values.next()))
                        : UNKNOWN);
    }

    private static boolean isFormatted(Tree tree) {
        return tree instanceof MemberSelectTree method && method.getIdentifier().contentEquals("formatted");
    }
}
