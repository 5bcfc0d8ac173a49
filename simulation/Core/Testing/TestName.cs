using System.Reflection;
using SimGraph.Simulation.Testing.Discovery;

namespace SimGraph.Simulation.Testing;

/// <summary>A test, as the filter of a test runner selects it.</summary>
/// <param name="Method">The name of its method.</param>
/// <param name="Class">The full name of the class that runs it; null if that is unknown.</param>
/// <param name="HasRows">Whether the method has parameters. NUnit then adds the arguments to its name.</param>
internal sealed record TestName(string Method, string? Class = null, bool HasRows = false)
{
    /// <summary>The value of <c>dotnet test --filter</c>.</summary>
    public string Filter => Class is null ? $"FullyQualifiedName~{Method}"
        : $"FullyQualifiedName={XunitPattern}{(HasRows ? $@"|FullyQualifiedName~{XunitPattern}\(" : string.Empty)}";

    public string XunitPattern => $"{Class ?? "*"}.{Method}";

    /// <summary>Returns the test on the stack. The direct caller may be a method that several tests share.</summary>
    /// <param name="caller">The name to use if no test is on the stack.</param>
    public static TestName OfCaller(string caller) =>
        TestMethod.OnStack() is { } test ? new(test.Name, ClassOf(test)?.FullName, test.GetParameters().Length > 0) : new(caller);

    public override string ToString() => Method;

    // A stack does not show which of several derived classes runs an inherited test.
    private static Type? ClassOf(MethodInfo test) => TestMethod.TypesOf(test.Module.Assembly)
        .Where(type => type.IsAssignableTo(test.DeclaringType) && (!type.IsAbstract || type.IsSealed) && !type.IsGenericType)
        .ToArray() is [var only] ? only : null;
}
