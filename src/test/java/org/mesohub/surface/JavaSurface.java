package org.mesohub.surface;

import static java.lang.reflect.Modifier.ABSTRACT;
import static java.lang.reflect.Modifier.FINAL;
import static java.lang.reflect.Modifier.PROTECTED;
import static java.lang.reflect.Modifier.PUBLIC;
import static java.lang.reflect.Modifier.STATIC;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.Internal;

/**
 * The public and protected types and members that are not {@link Internal}.
 *
 * <p>A type's kind and supertypes start with {@code =}. A member follows its name with its
 * signature and modifiers; an interface method that is not abstract is a default method. Members
 * that a public supertype already has are not repeated, except those left to implementers.
 */
final class JavaSurface {
  private static final Pattern MODULE_ROOT = Pattern.compile("org\\.mesohub\\.(?!proto$)\\w+");
  private static final Pattern EXPORTED = Pattern.compile("`(\\w+)`†");
  private static final Pattern USUAL_PACKAGE =
      Pattern.compile("\\b(org\\.mesohub\\.|java\\.(lang|util)\\.(?=[A-Z]))");
  private static final Set<Type> IMPLIED = Set.of(Object.class, Record.class, Enum.class);

  private final Surface surface = new Surface();
  private final Set<Class<?>> frozen;
  private final Set<Object> internal = new HashSet<>();
  private final Map<Member, String> signatures = new HashMap<>();

  private JavaSurface(List<Class<?>> frozen) {
    this.frozen = Set.copyOf(frozen);
  }

  /**
   * Matches module roots, and the sub-packages that docs/development/architecture.md marks with a
   * dagger.
   */
  static Predicate<String> frozenPackages() throws IOException {
    var exported = new HashSet<String>();
    for (String row : Files.readAllLines(Path.of("docs/development/architecture.md"))) {
      EXPORTED
          .matcher(row)
          .results()
          .forEach(name -> exported.add("org.mesohub." + row.split("`")[1] + "." + name.group(1)));
    }
    return MODULE_ROOT.asMatchPredicate().or(exported::contains);
  }

  /** Describes the API among all classes of the frozen packages. */
  static Surface of(List<Class<?>> classes) {
    var reader = new JavaSurface(classes);
    reader.findInternal();
    classes.stream().filter(reader::isApi).forEach(reader::describe);
    return reader.surface;
  }

  /** Reflection does not see the annotation, so ArchUnit reads the few classes that mention it. */
  private void findInternal() {
    List<Class<?>> marked =
        frozen.stream()
            .filter(type -> ClassFiles.mentions(type, Internal.class.descriptorString()))
            .toList();
    ArchConfiguration.withThreadLocalScope(
        configuration -> {
          configuration.setResolveMissingDependenciesFromClassPath(false);
          for (JavaClass type : new ClassFileImporter().importClasses(marked)) {
            if (type.isAnnotatedWith(Internal.class)) {
              internal.add(type.reflect());
            }
            type.getMembers().stream()
                .filter(member -> member.isAnnotatedWith(Internal.class))
                .forEach(member -> internal.add(member.reflect()));
          }
        });
  }

  /** Types of libraries count as API. */
  private boolean isApi(Class<?> type) {
    return (type.getModifiers() & (PUBLIC | PROTECTED)) != 0
        && (frozen.contains(type) || !type.getName().startsWith("org.mesohub."))
        && !internal.contains(type)
        && (type.getEnclosingClass() == null || isApi(type.getEnclosingClass()));
  }

  private void describe(Class<?> type) {
    String group = shorten(type.getName());
    describeKind(group, type);
    List<Type> supertypes = supertypes(type, parent -> true).toList();
    supertypes.forEach(parent -> surface.satisfy(group, "= extends " + name(parent)));
    supertypes(type, parent -> !isApi(parent))
        .filter(parent -> isApi(raw(parent)) && !IMPLIED.contains(raw(parent)))
        .forEach(parent -> surface.add(group, "= extends " + name(parent)));

    Set<String> inherited =
        supertypes.stream()
            .map(JavaSurface::raw)
            .filter(this::isApi)
            .flatMap(parent -> members(parent).filter(JavaSurface::isInherited))
            .map(member -> signatures.computeIfAbsent(member, JavaSurface::signature))
            .collect(toSet());
    boolean extensible = isExtensible(type);
    Set<Method> resolved = Set.of(type.getMethods());
    Stream.concat(
            members(type),
            supertypes.stream()
                .flatMap(parent -> members(raw(parent)))
                .filter(member -> isInherited(member) && !isOverridden(member, resolved)))
        .forEach(member -> describe(group, member, extensible, inherited));
  }

  private void describe(String group, Member member, boolean extensible, Set<String> inherited) {
    String signature = signatures.computeIfAbsent(member, JavaSurface::signature);
    // Only a subclass is affected by an abstract or final method.
    int limits = extensible ? member.getModifiers() & (ABSTRACT | FINAL) : 0;
    if (member instanceof Field field) {
      limits = field.isEnumConstant() ? 0 : field.getModifiers() & FINAL;
    }
    String entry = signature + modifiers(limits);
    if (Modifier.isAbstract(limits)) {
      surface.require(group, entry);
    } else if (!internal.contains(member)) {
      surface.satisfy(group, entry);
      surface.satisfy(group, signature + modifiers(FINAL));
      if (limits == 0) {
        surface.satisfy(group, signature + modifiers(ABSTRACT));
      }
      if (!inherited.contains(signature)) {
        surface.add(group, entry);
      }
    }
  }

  private void describeKind(String group, Class<?> type) {
    String parameters = typeParameters(type.getTypeParameters());
    if (type.isEnum() || type.isRecord()) {
      surface.add(group, (type.isEnum() ? "= enum" : "= record") + parameters);
      return;
    }
    boolean inner = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
    String kind =
        (type.isInterface() ? "= interface" : inner ? "= inner class" : "= class") + parameters;
    String limits = type.isInterface() ? "" : modifiers(type.getModifiers() & (ABSTRACT | FINAL));
    surface.add(group, kind + limits + (type.isSealed() ? " sealed" : ""));
    surface.satisfy(group, kind + limits + " sealed");
    if (limits.isEmpty()) {
      surface.satisfy(group, kind + modifiers(FINAL));
    }
  }

  private static boolean isExtensible(Class<?> type) {
    return !Modifier.isFinal(type.getModifiers())
        && !type.isSealed()
        && (type.isInterface()
            || Stream.of(type.getDeclaredConstructors()).anyMatch(JavaSurface::isVisible));
  }

  /** The direct supertypes, and recursively the supertypes of those that match. */
  private static Stream<Type> supertypes(Class<?> type, Predicate<Class<?>> follow) {
    return Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
        .flatMap(
            parent ->
                follow.test(raw(parent))
                    ? Stream.concat(Stream.of(parent), supertypes(raw(parent), follow))
                    : Stream.of(parent));
  }

  private static Stream<Member> members(Class<?> type) {
    return Stream.<Member[]>of(
            type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
        .flatMap(Stream::of)
        .filter(member -> isVisible(member) && !isEnumMethod(member));
  }

  private static boolean isVisible(Member member) {
    return (member.getModifiers() & (PUBLIC | PROTECTED)) != 0 && !member.isSynthetic();
  }

  /** Whether the compiler gives this method to every enum. */
  private static boolean isEnumMethod(Member member) {
    return member.getDeclaringClass().isEnum()
        && member.getName().startsWith("value")
        && signature(member).matches("(values\\(\\)|valueOf\\(String\\)): .* static");
  }

  private static boolean isInherited(Member member) {
    return member instanceof Field
        || (member instanceof Method
            && !(member.getDeclaringClass().isInterface()
                && Modifier.isStatic(member.getModifiers())));
  }

  /**
   * Whether a type's public methods lack this inherited one. A concrete method of a package-private
   * class does not count, since the compiler replaces it with a bridge.
   */
  private static boolean isOverridden(Member member, Set<Method> resolved) {
    return member instanceof Method method
        && Modifier.isPublic(method.getModifiers())
        && !resolved.contains(method)
        && (Modifier.isAbstract(method.getModifiers())
            || Modifier.isPublic(method.getDeclaringClass().getModifiers()));
  }

  private static String signature(Member member) {
    String modifiers = modifiers(member.getModifiers() & (PROTECTED | STATIC));
    if (member instanceof Field field) {
      return field.getName()
          + (field.isEnumConstant() ? "" : ": " + name(field.getGenericType()) + modifiers);
    }
    var executable = (Executable) member;
    String parameters = names(executable.getGenericParameterTypes(), ", ");
    String thrown = names(executable.getGenericExceptionTypes(), ", ");
    return (member instanceof Method ? member.getName() : "new")
        + typeParameters(executable.getTypeParameters())
        + "("
        + (executable.isVarArgs() ? parameters.replaceFirst("\\[]$", "...") : parameters)
        + ")"
        + (member instanceof Method method ? ": " + name(method.getGenericReturnType()) : "")
        + (thrown.isEmpty() ? "" : " throws " + thrown)
        + modifiers;
  }

  private static String modifiers(int modifiers) {
    return modifiers == 0 ? "" : " " + Modifier.toString(modifiers);
  }

  private static String typeParameters(TypeVariable<?>[] variables) {
    return variables.length == 0
        ? ""
        : Stream.of(variables)
            .map(variable -> variable.getName() + " extends " + names(variable.getBounds(), " & "))
            .map(text -> text.replaceFirst(" extends Object$", ""))
            .collect(joining(", ", "<", ">"));
  }

  private static String names(Type[] types, String separator) {
    return Stream.of(types).map(JavaSurface::name).collect(joining(separator));
  }

  private static String name(Type type) {
    return shorten(type.getTypeName());
  }

  private static String shorten(String names) {
    return USUAL_PACKAGE.matcher(names).replaceAll("");
  }

  private static Class<?> raw(Type type) {
    return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
  }
}
