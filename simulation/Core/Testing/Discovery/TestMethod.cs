using System.Reflection;

namespace SimGraph.Simulation.Testing.Discovery;

/// <summary>A test of xunit, NUnit, MSTest or TUnit. Their attributes are recognized by name, so none of them is referenced.</summary>
/// <param name="Class">The class that runs it, which may have inherited the method.</param>
/// <param name="Method">The method.</param>
internal sealed record TestMethod(Type Class, MethodInfo Method)
{
    private const BindingFlags Members = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    public string Name => $"{Class.Name}.{Method.Name}";

    /// <summary>Whether the test framework leaves it out of an ordinary run.</summary>
    public bool IsSkipped => Method.CustomAttributes.Concat(Class.CustomAttributes).Any(static attribute =>
        attribute.Is("Ignore", "Explicit", "Skip") || attribute.NamedArguments.Any(static named =>
            named is { MemberName: "Skip" or "Ignore", TypedValue.Value: string } or { MemberName: "Explicit", TypedValue.Value: true }));

    public static bool IsTest(MethodInfo method) =>
        method.CustomAttributes.Any(static attribute => attribute.Is("Fact", "Test", "TestCase", "TestCaseSource", "TestMethod"));

    /// <summary>Lists the tests of an assembly in the order of their source.</summary>
    public static IEnumerable<TestMethod> In(Assembly assembly) =>
        from type in TypesOf(assembly)
        where type.IsClass && (!type.IsAbstract || type.IsSealed) && type.Name[0] != '<'
        from method in type.GetMethods(Members).OrderBy(static method => method.MetadataToken)
        where method.DeclaringType != typeof(object) && IsTest(method)
        select new TestMethod(type, method);

    public static IEnumerable<Type> TypesOf(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException partial)
        {
            return partial.Types.OfType<Type>();
        }
    }
}
