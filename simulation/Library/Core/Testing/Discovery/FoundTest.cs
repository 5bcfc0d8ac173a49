using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Testing.Discovery;

/// <summary>A test of xunit, NUnit, MSTest or TUnit. Their attributes are recognized by name, so none of them is referenced.</summary>
/// <param name="Class">The class that runs it, which may have inherited the method.</param>
/// <param name="Method">The method.</param>
internal sealed record FoundTest(Type Class, MethodInfo Method)
{
    private const BindingFlags Members = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    public string Name => $"{Class.Name}.{Method.Name}";

    public static bool IsTest(MethodInfo method)
    {
        try
        {
            return method.CustomAttributes.Any(static one => one.Is("Fact", "Test", "TestCase", "TestCaseSource", "TestMethod"));
        }
        catch (Exception error) when (error is IOException or TypeLoadException or NotSupportedException or InvalidOperationException)
        {
            // The attributes of generated code cannot be read, and neither can those from a missing assembly.
            return false;
        }
    }

    /// <summary>Returns the test that has called this method, also through others; null if there is none.</summary>
    public static MethodInfo? OnStack() =>
        new StackTrace().GetFrames().Select(static frame => SourceOf(frame.GetMethod())).OfType<MethodInfo>().FirstOrDefault(IsTest);

    /// <summary>Lists the tests of an assembly in the order of their source.</summary>
    public static IEnumerable<FoundTest> In(Assembly assembly) =>
        from type in TypesOf(assembly)
        where type.IsClass && (!type.IsAbstract || type.IsSealed) && type.Name[0] != '<'
        from method in type.GetMethods(Members).OrderBy(static method => method.MetadataToken)
        where method.DeclaringType != typeof(object) && IsTest(method)
        select new FoundTest(type, method);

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

    /// <summary>After an await, the stack has only the state machine of a method.</summary>
    private static MethodBase? SourceOf(MethodBase? method) =>
        method?.DeclaringType is { DeclaringType: { } outer } type && type.IsAssignableTo(typeof(IAsyncStateMachine))
            ? Array.Find(outer.GetMethods(), one => one.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType == type)
            : method;
}
