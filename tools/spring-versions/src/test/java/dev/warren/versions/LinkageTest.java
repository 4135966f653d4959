package dev.warren.versions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/** Warren is compiled against newer libraries than Spring Boot and Spring Cloud select, and no test runs every line on each. */
class LinkageTest {

    private static final int ASM = SpringAsmInfo.ASM_VERSION;

    /** Warren calls these only from methods that an older client never calls. */
    private static final String NEWER_CLIENT = "com/rabbitmq/client/(impl/SocketFrameHandler\\.(flush|setFrameMax)\\(.*"
            + "|MetricsCollector\\.basic(Nack|Reject)\\(.*JZ\\)V)";

    private record Member(String owner, String signature) {}

    @Test
    void every_jar_of_spring_boot_has_the_version_of_the_application() {
        assertThat(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(it -> new File(it).getName())
                        .filter(it -> it.startsWith("spring-boot")))
                .isNotEmpty()
                .allMatch(it -> it.endsWith("-" + System.getProperty("boot.version") + ".jar"));
    }

    @Test
    void every_method_and_field_that_warren_uses_exists() throws IOException {
        var used = new HashSet<Member>();
        for (var file : new PathMatchingResourcePatternResolver().getResources("classpath*:dev/warren/**/*.class")) {
            var reader = new ClassReader(file.getContentAsByteArray());
            if (!reader.getClassName().matches("dev/warren/(fixtures|local|versions)/.*")) {
                reader.accept(collectingInto(used), ClassReader.SKIP_DEBUG);
            }
        }
        var missing = new TreeSet<String>();
        for (var member : used) {
            if (!member.owner().matches("(java|dev/warren)/.*|\\[.*") && isMissing(member)) {
                missing.add(member.owner() + "." + member.signature());
            }
        }

        assertThat(used).isNotEmpty();
        assertThat(missing).filteredOn(it -> !it.matches(NEWER_CLIENT)).isEmpty();
    }

    private static boolean isMissing(Member member) throws IOException {
        if (classFile(member.owner()).exists()) {
            return !declares(member.owner(), member.signature());
        }
        // A package that is absent altogether belongs to an optional dependency.
        String siblings = "classpath*:" + member.owner().replaceFirst("[^/]+$", "*.class");
        return new PathMatchingResourcePatternResolver().getResources(siblings).length > 0;
    }

    private static ClassVisitor collectingInto(Set<Member> used) {
        var code = new MethodVisitor(ASM) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
                used.add(new Member(owner, name + descriptor));
            }

            @Override
            public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
                used.add(new Member(owner, name + descriptor));
            }

            @Override
            public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
                for (Object argument : arguments) {
                    if (argument instanceof Handle target) {
                        used.add(new Member(target.getOwner(), target.getName() + target.getDesc()));
                    }
                }
            }
        };
        return new ClassVisitor(ASM) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
                return code;
            }
        };
    }

    private static boolean declares(String type, String signature) throws IOException {
        byte[] content = classFile(type).getContentAsByteArray();
        // An old Spring refuses the JDK's own class files for their version number alone.
        content[7] = (byte) Opcodes.V21;
        var reader = new ClassReader(content);
        var members = new HashSet<String>();
        reader.accept(
                new ClassVisitor(ASM) {
                    @Override
                    public MethodVisitor visitMethod(int access, String name, String descriptor, String generic, String[] thrown) {
                        members.add(name + descriptor);
                        return null;
                    }

                    @Override
                    public FieldVisitor visitField(int access, String name, String descriptor, String generic, Object value) {
                        members.add(name + descriptor);
                        return null;
                    }
                },
                ClassReader.SKIP_CODE);
        boolean found = members.contains(signature);
        for (String parent : Stream.concat(Stream.ofNullable(reader.getSuperName()), Stream.of(reader.getInterfaces())).toList()) {
            found = found || !signature.startsWith("<init>") && declares(parent, signature);
        }
        return found;
    }

    private static ClassPathResource classFile(String type) {
        return new ClassPathResource(type + ".class");
    }
}
